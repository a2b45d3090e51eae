/** Starts the installed app with the list that it showed last. Its manifest must keep the front page as `start_url`. */
import { read, write } from '../storage/web-storage.ts'

const LAST_SHOWN = 'flotilla-last-shown'
const STARTED = 'flotilla-started'

export const rememberLastShown = (room: string): void => write('localStorage', LAST_SHOWN, room)

/** The room of the list that this browser showed last. That list may have been forgotten since. */
export const lastShown = (): string | null => read('localStorage', LAST_SHOWN)

const isInstalled = (): boolean => matchMedia('(display-mode: standalone)').matches

/** True only for the first page of the app's window, if its address names nothing, and until `isAppStart` is called. */
export function startsApp(): boolean {
  return location.hash === '' && location.search === '' && isInstalled() && read('sessionStorage', STARTED) === null
}

/** Like `startsApp`, and notes that the window has had a page. Call once per page load. */
export function isAppStart(): boolean {
  const isStart = startsApp()
  if (isInstalled()) write('sessionStorage', STARTED, '')
  return isStart
}
