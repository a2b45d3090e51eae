/** Tells a room's members from a list's. Links have the same form for both, so they can meet (O29). */
import { UNION_LEVEL } from '../limits.ts'
import type { Hello } from './hello.ts'

/** Every release sends a room's presence as a JSON object. A list sends nothing there, or the notice of G21. */
export const isRoomMember = ({ shows }: Hello): boolean => shows?.startsWith('{') === true

/** False for an app that has opened a list's link, because no room's state is below this level. */
export const hasRoomState = (hello: Hello): boolean => isRoomMember(hello) && (hello.level ?? 0) >= UNION_LEVEL
