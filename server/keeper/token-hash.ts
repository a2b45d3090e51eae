/** The server stores only the hash of a list's token, so that a backup lets nobody change or stop the list. */
import { createHash, timingSafeEqual } from 'node:crypto'

/** SHA-256, as 43 url-safe characters. */
export const hashToken = (token: string): string => createHash('sha256').update(token).digest('base64url')

export const matchesHash = (token: string, tokenHash: string): boolean =>
  timingSafeEqual(Buffer.from(hashToken(token)), Buffer.from(tokenHash))
