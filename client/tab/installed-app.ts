/** Starts the installed app with the list that it showed last. Its manifest must keep the front page as `start_url`. */
import { read, write } from '../storage/web-storage.ts'

const LAST_SHOWN = 'flotilla-last-shown'
const STARTED = 'flotilla-started'

export const rememberLastShown = (room: string): void => write('localStorage', LAST_SHOWN, room)

/** The room of the list that this browser showed last. That list may have been forgotten since. */
export const lastShown = (): string | null => read('localStorage', LAST_SHOWN)

/** Call once per page load. True only for the first page of the app's window, if its address names nothing. */
export function isAppStart(): boolean {
  if (!matchMedia('(display-mode: standalone)').matches) return false
  const isFirstPage = read('sessionStorage', STARTED) === null
  write('sessionStorage', STARTED, '')
  return isFirstPage && location.hash === '' && location.search === ''
}
