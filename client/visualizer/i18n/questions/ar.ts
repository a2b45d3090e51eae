/** The scenarios’ questions in Arabic. */
import type { questions as english } from './en.ts'

export const questions: typeof english = {}
