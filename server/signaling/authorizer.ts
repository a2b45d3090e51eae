/** Asks the app's own login whether a connection may use the signaling server (K69). */
import type { IncomingMessage } from 'node:http'
import { inspect } from 'node:util'
import { reasonOf } from '../log.ts'
import { isAppOrigin, type RoomConsent } from './room-consent.ts'

export type Authorize = (request: IncomingMessage) => boolean | PromiseLike<boolean>

/** Below socket.io's `connectTimeout`, so that the client still gets the refusal. */
const ANSWER_WITHIN_MS = 8_000
/** Refused pages retry every few seconds, and would flood the log. */
const WARN_EVERY_MS = 60_000

type Problem = 'origin' | 'result' | 'error'

export class Authorizer {
  readonly #authorize: Authorize
  readonly #consent: RoomConsent
  readonly #warnedAt = new Map<Problem, number>()

  constructor(authorize: Authorize, consent: RoomConsent) {
    this.#authorize = authorize
    this.#consent = consent
  }

  /** `request` is the connection's handshake. Always resolves. */
  async admits(request: IncomingMessage): Promise<boolean> {
    // CORS does not apply to WebSockets, so another site's page may connect with the user's cookie.
    if (!isAppOrigin(this.#consent, request.headers)) {
      const origin = JSON.stringify(request.headers.origin?.slice(0, 100))
      return this.#refuse('origin', `its page has the origin ${origin}. If that is yours, name it in \`keepRooms\``)
    }
    let timer: NodeJS.Timeout | undefined
    const timeout = new Promise<never>((_, reject) => {
      timer = setTimeout(() => reject(new Error(`no answer in ${ANSWER_WITHIN_MS} ms`)), ANSWER_WITHIN_MS).unref()
    })
    try {
      const authorize = this.#authorize
      const result: unknown = await Promise.race([authorize(request), timeout])
      if (result === true || !result) return result === true
      return this.#refuse('result', `\`authorize\` returned a value of type ${typeof result}, and only \`true\` admits`)
    } catch (error) {
      const reason = error instanceof Error ? reasonOf(error) : inspect(error)
      return this.#refuse('error', `\`authorize\` failed: ${reason}`, error instanceof Error ? error.stack : undefined)
    } finally {
      clearTimeout(timer)
    }
  }

  #refuse(problem: Problem, why: string, detail?: string): false {
    const now = performance.now()
    if (now - (this.#warnedAt.get(problem) ?? -Infinity) < WARN_EVERY_MS) return false
    this.#warnedAt.set(problem, now)
    process.emitWarning(`A connection was refused, because ${why}.`, { type: 'FlotillaWarning', detail })
    return false
  }
}
