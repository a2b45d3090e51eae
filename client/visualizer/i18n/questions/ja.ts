/** The scenarios’ questions in Japanese. */
import type { questions as english } from './en.ts'

export const questions: typeof english = {}
