const enqueue = (task: () => void): void => queueMicrotask(task)

export { enqueue as 'module.exports' }
