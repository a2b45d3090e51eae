/** Whether the user wants push notifications for a list in this browser. All its tabs share the choice. */
import { read, write } from '../storage/web-storage.ts'

const keyOf = (room: string): string => `flotilla:push:${room}`

/** Null if the user does not want them. Otherwise the push address, which is empty while there is no subscription. */
export const pushChoiceOf = (room: string): string | null => read('localStorage', keyOf(room))
export const setPushChoice = (room: string, choice: string | null): void => write('localStorage', keyOf(room), choice)
