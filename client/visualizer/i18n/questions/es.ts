/** The scenarios’ questions in Spanish. */
import type { questions as english } from './en.ts'

export const questions: typeof english = {}
