/** `defineRoom`, which exists only for its type. */
import type { DefineRoom } from './types.ts'

export const defineRoom: DefineRoom = (definition) => definition as never // The result's type drops the `this` of `onPeople`.
