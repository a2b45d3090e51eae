/** A bug in this program, as opposed to bad input or a failing disk. It stops only the node that found it. */
export class BrokenInvariant extends Error {
  override readonly name = 'BrokenInvariant'
}

/**
 * Throws `BrokenInvariant`, in production too. Do not use it to validate messages: a peer can send a bad one without
 * any bug here.
 */
export function assert(holds: boolean, fact: string): asserts holds {
  if (!holds) throw new BrokenInvariant(fact)
}

/** The last case of every switch over a union. A new variant then fails to compile wherever it is missing. */
export function unreachable(value: never): never {
  throw new BrokenInvariant(`unreachable: ${JSON.stringify(value)}`)
}
