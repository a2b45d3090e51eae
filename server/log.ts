/** Writes one JSON line for each event. Rooms and addresses are replaced by marks that are the same within one run of the server only. */
import { createHash, randomBytes } from 'node:crypto'

export type LogFields = Readonly<Record<string, string | number | boolean | null>>
export type Logger = (event: string, fields?: LogFields) => void

export const logToStdout: Logger = (event, fields = {}) => {
  process.stdout.write(`${JSON.stringify({ at: new Date().toISOString(), event, ...fields })}\n`)
}

export const logNothing: Logger = () => {}

/** The messages of an error and of its causes. */
export function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error)
  return error.cause === undefined ? error.message : `${error.message}: ${reasonOf(error.cause)}`
}

/** A short mark for a secret, with a new salt at every start, so that a leaked log does not reveal any room. */
export function marker(): (secret: string) => string {
  const salt = randomBytes(16)
  return (secret) => createHash('sha256').update(salt).update(secret).digest('base64url').slice(0, 8)
}
