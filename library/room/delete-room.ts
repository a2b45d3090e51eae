/** `deleteRoom`: has the server erase a room, and refuse it from then on (K58). */
import { storeTokenOf } from '../../shared/keeper/encrypted/keys.ts'
import { isRecord, type DeleteRequest } from '../../shared/signaling.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { linkError, requireSecret } from './link.ts'
import { errorOfAnswer } from './request-error.ts'

/** Resolves to the server's unchecked answer, or to null if there is none. */
export type SendDelete = (request: DeleteRequest) => Promise<unknown>

/** `given`: the secret of the option `link`. Resolves to false if the server had no such room. */
export async function deleteKeptRoom(send: SendDelete, given: string | null): Promise<boolean> {
  const secret = requireSecret(given, 'deleteRoom')
  const answer = await send({ room: keysOf(secret).room, token: storeTokenOf(secret) })
  const found = isRecord(answer) && answer['found']
  if (found === 'list') throw linkError('This link belongs to a list, and not to a room.')
  if (found !== 'room' && found !== 'nothing') throw errorOfAnswer(answer)
  return found === 'room'
}
