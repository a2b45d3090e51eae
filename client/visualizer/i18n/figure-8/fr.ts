/** The texts of the figure-8 scenario in French. */
import type { figure8 as english } from './en.ts'

export const figure8: typeof english = {}
