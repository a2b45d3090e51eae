/** The scenarios’ questions in French. */
import type { questions as english } from './en.ts'

export const questions: typeof english = {}
