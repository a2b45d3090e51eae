/** Defines the property, because a DOMException's `code` cannot be assigned. */
const withCode = (error: Error, code: string): Error =>
  Object.defineProperty(error, 'code', { value: code, configurable: true })

export { withCode as 'module.exports' }
