/**
 * Structured logging, one JSON line per event. Room ids and IP addresses are replaced by salted hashes that are stable
 * only within one run of the server.
 */
import { createHash, randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { dirname } from 'node:path'
import { maskSecrets } from '../shared/wire/mask-secrets.ts'

export type LogFields = Readonly<Record<string, string | number | boolean | null>>
export type Logger = (event: string, fields?: LogFields) => void

export const logToStdout: Logger = (event, fields = {}) => {
  process.stdout.write(`${JSON.stringify({ at: new Date().toISOString(), event, ...fields })}\n`)
}

export const logNothing: Logger = () => {}

/** The messages of an error and of its causes. */
export function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error)
  // Node reports a failed connection to a host with several addresses like this.
  if (error instanceof AggregateError && error.message === '') return error.errors.map(reasonOf).join(', ')
  // Node recommends a flag of its own for an untrusted certificate, which `flotilla` would refuse.
  const message = error.message.replace(/;[^;]*--use-system-ca$/, '')
  return error.cause === undefined ? message : `${message}: ${reasonOf(error.cause)}`
}

/** Masks the part of `path` that does not exist wherever `message` quotes it, because it may be a misplaced link. */
export function maskMissingPath(message: string, path: string): string {
  let existing = path
  while (!existsSync(existing) && existing !== dirname(existing)) existing = dirname(existing)
  const start = path.startsWith(existing) ? existing : ''
  return message.replaceAll(path, () => start + maskSecrets(path.slice(start.length)))
}

/**
 * Returns a function that maps a secret to a short hash. The salt is new at every start, so a leaked log reveals no
 * room id.
 */
export function createAnonymizer(): (secret: string) => string {
  const salt = randomBytes(16)
  return (secret) => createHash('sha256').update(salt).update(secret).digest('base64url').slice(0, 8)
}

/** Ends the message for a file or native module of the package that was not found. */
export const IF_BUNDLED =
  "If this server is bundled, leave flotilla out of the bundle: serverExternalPackages: ['flotilla'] in Next.js, ssr.external: ['flotilla'] in Vite."
