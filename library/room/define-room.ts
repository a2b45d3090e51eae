/** `defineRoom`, which exists only for its type. */
import type { DefineRoom } from './types.ts'

export const defineRoom: DefineRoom = (definition) => definition
