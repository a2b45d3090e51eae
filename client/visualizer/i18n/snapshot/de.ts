/** The texts of the snapshot scenario in German. */
import type { snapshot as english } from './en.ts'

export const snapshot: typeof english = {}
