/** The initial state of the checkbox that chooses between an encrypted and a readable keeper. */
import type { Privacy, ServerCopy } from '../../view.ts'

/** Whether Keep proposes encryption for a list that is not kept, and has not been encrypted before. */
export const ENCRYPTS_BY_DEFAULT: boolean = true

/** A list that the server has lost is kept again as it was. */
export function proposesEncryption({ is }: ServerCopy, { isEncrypted, isReadable }: Privacy): boolean {
  return is === 'lost' ? isReadable !== true : isEncrypted === true || ENCRYPTS_BY_DEFAULT
}
