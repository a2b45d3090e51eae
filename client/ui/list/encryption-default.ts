/** The checkbox that chooses between an encrypted and a readable keeper: whether it is shown, and its initial state. */
import type { Privacy, ServerCopy } from '../../view.ts'

/** Whether Keep proposes encryption for a list that is not kept, and has not been encrypted before. */
export const ENCRYPTS_BY_DEFAULT: boolean = true

/** A list that the server has lost is kept again as it was. */
function proposesEncryption({ is }: ServerCopy, { isEncrypted, isReadable }: Privacy): boolean {
  return is === 'lost' ? isReadable !== true : isEncrypted === true || ENCRYPTS_BY_DEFAULT
}

export const offersChoice = ({ canEncrypt, onlyEncrypted }: ServerCopy): boolean =>
  canEncrypt === true && onlyEncrypted !== true

/** `choice` is null until the user changes the checkbox. It counts only while the server offers both kinds. */
export function willEncrypt(copy: ServerCopy, privacy: Privacy, choice: boolean | null): boolean {
  return offersChoice(copy) ? (choice ?? proposesEncryption(copy, privacy)) : copy.canEncrypt === true
}
