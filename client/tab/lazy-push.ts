/** Loads the code for push notifications, which most lists never need. */
import { importWithRetry } from '../network/load-mesh.ts'
import type * as Code from './list-push.ts'
import { pushChoiceOf, setPushChoice } from './push-choice.ts'

export { supportsPush } from '../network/push-support.ts'

export const loadListPush = (): Promise<typeof Code> => importWithRetry(() => import('./list-push.ts'), 'ListPush')

/** Ends the list's subscription, if it may have one. */
export async function endPush(room: string): Promise<void> {
  if (pushChoiceOf(room) === null) return
  const { unsubscribe } = await loadListPush()
  setPushChoice(room, null)
  await unsubscribe(room)
}
