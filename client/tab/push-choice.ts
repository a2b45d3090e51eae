/** Whether the user wants push notifications for a list in this browser, and the code that needs loading only then. */
import { importWithRetry } from '../network/load-mesh.ts'
import { read, write } from '../storage/web-storage.ts'
import type * as Code from './list-push.ts'

export { supportsPush } from '../network/push-support.ts'

const keyOf = (room: string): string => `flotilla:push:${room}`

/** Null if the user does not want them. Otherwise the push address, which is empty while there is no subscription. */
export const pushChoiceOf = (room: string): string | null => read('localStorage', keyOf(room))
export const setPushChoice = (room: string, choice: string | null): void => write('localStorage', keyOf(room), choice)

export const loadListPush = (): Promise<typeof Code> => importWithRetry(() => import('./list-push.ts'), 'ListPush')

/** Ends the list's subscription, if it may have one. */
export async function endPush(room: string): Promise<void> {
  if (pushChoiceOf(room) === null) return
  const { unsubscribe } = await loadListPush()
  setPushChoice(room, null)
  await unsubscribe(room)
}
