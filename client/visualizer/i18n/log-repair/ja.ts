/** The texts of the log-repair scenario in Japanese. */
import type { logRepair as english } from './en.ts'

export const logRepair: typeof english = {}
