/** Why a script's call can fail, with the exit code and the bridge's HTTP status for each cause. */
import type { Millis } from '../../shared/host/ports.ts'
import { LIMITS } from '../../shared/limits.ts'

/** For a whole call, including its wait in the bridge's queue. */
export const DEADLINE: Millis = 20_000

const [FAILED, USAGE, UNKNOWN] = [1, 2, 3]

const CAUSES = {
  setting: [USAGE, 500, 'The bridge cannot start.'],
  listen: [FAILED, 500, 'The bridge cannot listen:'],
  link: [USAGE, 503, 'That is neither the link of a list nor a file with one.'],
  empty: [USAGE, 400, 'The text is empty.'],
  'all-done': [USAGE, 400, 'The checklist has no open item.'],
  binary: [USAGE, 400, 'The input is not text.'],
  body: [USAGE, 400, 'Send JSON such as {"text":"milk"}.'],
  token: [USAGE, 401, 'Send the header "Authorization: Bearer" with the value of BRIDGE_TOKEN.'],
  route: [USAGE, 404, 'Use GET /NAME, POST /NAME/add or POST /NAME/check. NAME is a link file without its extension.'],
  'too-large': [USAGE, 413, 'The input is larger than 64 KiB.'],
  'too-long': [FAILED, 422, `A line is longer than ${LIMITS.itemText} characters. Nothing was changed.`],
  full: [FAILED, 422, `The list is full: it takes ${LIMITS.items} items. Delete some that are done.`],
  missing: [FAILED, 422, 'The list has no item with exactly that text.'],
  changed: [FAILED, 422, 'Somebody has just changed or deleted that item or its neighbour. Repeat the call.'],
  replaced: [FAILED, 410, 'The link was replaced. Use the new one.'],
  room: [FAILED, 503, 'This is the link of a room, not of a list.'],
  unreachable: [FAILED, 503, 'Cannot connect to the server:'],
  nobody: [
    FAILED,
    503,
    'No tab with this list answers, and the server does not keep it. Press Share, then "Keep it on this server, too".',
  ],
  'too-many-tabs': [FAILED, 503, 'The list has as many tabs as it admits.'],
  storage: [FAILED, 503, 'The server cannot use its folder or database now.'],
  'server-limit': [FAILED, 503, 'The server has reached one of its limits. Its log or metrics say which.'],
  unreadable: [FAILED, 503, "The server's copy is damaged. Open the list on a device that has it."],
  newer: [FAILED, 503, 'This list needs a newer version of Flotilla.'],
  timeout: [FAILED, 503, 'The list did not answer in time.'],
  unknown: [UNKNOWN, 504, 'The change was sent, but not confirmed. Repeating the call adds no second item.'],
  internal: [UNKNOWN, 500, 'An unexpected error has ended the call:'],
} as const satisfies Record<string, readonly [exitCode: number, status: number, message: string]>

export type Cause = keyof typeof CAUSES

/** The message never repeats an argument, which may be most of a secret. */
export class ScriptError extends Error {
  readonly code: Cause
  readonly exitCode: number
  readonly status: number

  constructor(code: Cause, detail = '') {
    super(`${CAUSES[code][2]} ${detail}`.trim())
    this.code = code
    ;[this.exitCode, this.status] = CAUSES[code]
  }

  static from(error: unknown): ScriptError {
    return error instanceof ScriptError ? error : new ScriptError('internal', (error as Error).name)
  }

  toJSON(): { readonly error: Cause; readonly message: string } {
    return { error: this.code, message: this.message }
  }
}

/** Settles like `promise`, or rejects with `cause` once `deadline` is aborted. */
export function within<T>(deadline: AbortSignal, promise: Promise<T>, cause = (): Cause => 'timeout'): Promise<T> {
  return new Promise((resolve, reject) => {
    const expire = (): void => reject(new ScriptError(cause()))
    if (deadline.aborted) expire()
    deadline.addEventListener('abort', expire)
    void promise.then(resolve, reject).finally(() => deadline.removeEventListener('abort', expire))
  })
}
