/** `npm run bench -- [--json] [--closings 30] [--entries 100000] [--only core,tabs] [--beside COMMIT [--rounds 3]]`. */
import { parseArgs } from 'node:util'

/** In this order, so that parts without a browser run first. */
const PARTS = ['sim', 'core', 'tabs', 'y', 'room', 'crashes', 'join', 'machines', 'class', 'rest', 'wake', 'keeper', 'signaling'] as const
export type Part = (typeof PARTS)[number]

export interface Options {
  /** Print one JSON object on the last line. */
  readonly json: boolean
  /** How often the leader's tab is closed, and how often it crashes in each way. */
  readonly closings: number
  /** How long the log of a long list is. */
  readonly entries: number
  readonly parts: readonly Part[]
  /** The commit with which this one is compared. */
  readonly beside: string | null
  /** How often `--beside` measures each of the two commits. */
  readonly rounds: number
}

/** Throws for unknown options. */
export function readOptions(args: readonly string[]): Options {
  const { values } = parseArgs({
    args: [...args],
    options: {
      json: { type: 'boolean', default: false },
      closings: { type: 'string', default: '30' },
      entries: { type: 'string', default: '100000' },
      only: { type: 'string' },
      beside: { type: 'string' },
      rounds: { type: 'string', default: '3' },
    },
  })
  const { json, closings, entries, only, beside, rounds } = values
  const wanted = only?.split(',').map(partOf)
  return {
    json,
    closings: countOf('--closings', closings),
    entries: countOf('--entries', entries),
    parts: PARTS.filter((part) => wanted?.includes(part) ?? true),
    beside: beside ?? null,
    rounds: countOf('--rounds', rounds),
  }
}

function countOf(option: string, value: string): number {
  const count = Number(value)
  if (!Number.isInteger(count) || count < 1) throw new Error(`${option} ${value} is no count`)
  return count
}

function partOf(name: string): Part {
  const part = PARTS.find((known) => known === name)
  if (part === undefined) throw new Error(`--only: ${name} is none of ${PARTS.join(', ')}`)
  return part
}
