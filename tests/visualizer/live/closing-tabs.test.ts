/** Checks the cluster panel after a remaining tab has adopted the node of a closed one, and stopped it again. */
import { expect, test } from 'vitest'
import { mistakesAfter, TITLE, type Closing } from './closing-tabs.ts'

const TOGETHER = { browsers: 'one for all', closing: 2, withLeader: true, gap: 0, how: 'leave', saveMax: 150 } as const

test.each<Closing>([
  { ...TOGETHER, tabs: 4, opens: 'before', seed: 4 },
  { ...TOGETHER, tabs: 3, opens: 3_000, seed: 1 },
])(TITLE, async (closing) => expect(await mistakesAfter(closing)).toEqual([]))
