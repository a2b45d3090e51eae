/**
 * The sessions that number the runs of timers and `onPeople`. Such a run cannot be repeated in another cluster. With numbers of its own, it
 * can be left out of the history without leaving a gap between a page's commands (O7).
 */
import { sessionName } from '../replica/session-name.ts'

export const taskSession = (logTime: number, uniqueId: string): string => sessionName(logTime, `task-${uniqueId}`)

export const isTaskSession = (session: string): boolean => session.includes('_task-')
