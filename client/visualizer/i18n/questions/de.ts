/** The scenarios’ questions in German. */
import type { questions as english } from './en.ts'

export const questions: typeof english = {}
