/** The code blocks of docs/rooms.md, so that tests run what the manual shows. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { ROOT } from './packed.ts'

export const MANUAL = readFileSync(join(ROOT, 'docs/rooms.md'), 'utf8')
/** Where the manual's recipes for a static host have Flotilla's server. */
export const OTHER_ORIGIN = 'https://rooms.example.org/'
const BLOCKS = [...MANUAL.matchAll(/```(?:js|html)\n(.*?)```/gs)].map(([, code]) => code!)

/** The first code block with this text in its first line. */
export const block = (text: string): string =>
  BLOCKS.find((code) => code.split('\n')[0]!.includes(text)) ?? expect.fail(`No block has ${text}.`)
