/** Creates a logger that discards its messages. */
const debug = () => (): void => {}

export { debug as 'module.exports' }
