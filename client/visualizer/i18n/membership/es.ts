/** The texts of the membership scenario in Spanish. */
import type { membership as english } from './en.ts'

export const membership: typeof english = {}
