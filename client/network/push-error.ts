/** The errors of push notifications. Their messages are for the developer of a room; a list has its own texts. */

const MESSAGES = {
  unsupported: 'Push needs a page with https, service workers and storage. An iPhone needs the app on its Home Screen.',
  denied: 'The user has not allowed notifications.',
  worker:
    "The push worker could not be registered. `worker` must name a script of the page's origin, and the browser must trust the certificate.",
  address: 'This is no address from `pushAddress`.',
  'too-long': 'A title and body may have 2,000 bytes together, as JSON.',
  off: 'The server forwards no push messages. It is too old, has PUSH_HOSTS=off, or lacks the option `push`.',
  unreachable: 'The server or the push service does not answer, or push is off in the settings of the browser.',
  refused: 'The server or the push service has refused the message. `cause` has the reason or the HTTP status.',
}

export const pushError = (code: keyof typeof MESSAGES, cause?: unknown): Error =>
  Object.assign(new Error(MESSAGES[code], cause === undefined ? {} : { cause }), { code })
