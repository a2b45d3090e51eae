/**
 * Errors for a command or value that no leader could run or store. They have no class, because consoles would show its
 * minified name.
 */

const usageErrors = new WeakSet<Error>()

/** `message` tells the developer what to change. */
export function usageError(message: string): Error {
  const error = new Error(message)
  usageErrors.add(error)
  return error
}

export const isUsageError = (thrown: unknown): boolean => thrown instanceof Error && usageErrors.has(thrown)
