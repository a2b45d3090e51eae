/**
 * The sessions that number the runs of timers and `onPeople`. Such a run cannot be repeated in another cluster. With
 * numbers of its own, it can be left out of the history without leaving a gap between a page's commands (O7).
 */
import { sessionName } from '../replica/session-name.ts'

export const taskSession = (logTime: number, uniqueId: string): string => sessionName(logTime, `task-${uniqueId}`)

export const isTaskSession = (session: string): boolean => session.includes('_task-')

/**
 * Marks the place in the session table where `cluster` was forced (O19). Older builds pass it on like any other
 * session.
 */
export const forcedMarker = (logTime: number, cluster: string): string => sessionName(logTime, `forced-${cluster}`)

export const isForcedMarker = (session: string): boolean => session.includes('_forced-')
