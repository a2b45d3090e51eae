/** The rules of SPEC.md. A long rule, such as G10, is a group with a name, and its parts are G10a, G10b and so on. */
import { readFileSync } from 'node:fs'

const SPEC = readFileSync(new URL('../../SPEC.md', import.meta.url), 'utf8')

export const RULES: readonly { readonly id: string; readonly text: string }[] = Array.from(
  SPEC.matchAll(/^ *- \*\*([A-Z]\d+[a-z]?)\*\* (.+)$/gm),
  ([, id = '', text = '']) => ({ id, text }),
)

export const RULE_IDS: readonly string[] = RULES.map(({ id }) => id)
