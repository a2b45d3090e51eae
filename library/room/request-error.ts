/** The errors of `readRoom` and `deleteRoom`, which ask the signaling server without joining the room. */
import { readRefusal } from '../../shared/signaling.ts'

const MESSAGES = {
  unreachable: 'The signaling server does not answer.',
  unauthorized: 'The signaling server does not admit this user, who may have to sign in.',
  'old-server': 'The signaling server is too old for this request. Upgrade it.',
  unavailable: 'The signaling server is busy, or cannot access this room.',
  newer: 'A newer version of the app or of Flotilla has changed this room.',
}

export const requestError = (code: keyof typeof MESSAGES): Error => Object.assign(new Error(MESSAGES[code]), { code })

/** `answer` is a refusal or malformed, or null if the server gave none. */
export function errorOfAnswer(answer: unknown): Error {
  if (answer === null) return requestError('unreachable')
  const refusal = readRefusal(answer)
  if (refusal === 'unauthorized') return requestError(refusal)
  return requestError(refusal === 'unknown-event' ? 'old-server' : 'unavailable')
}
