/** The texts of the log-repair scenario in Arabic. */
import type { logRepair as english } from './en.ts'

export const logRepair: typeof english = {}
