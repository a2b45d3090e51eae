/** Checks the cluster panel after tabs have closed, in every layout of browsers and with many timings. */
import { expect, test } from 'vitest'
import { closingsOf, mistakesAfter, TITLE, type Closing } from './closing-tabs.ts'
import { BROWSER_LAYOUTS } from './fixture.ts'

const ROUNDS = 2

const closings = BROWSER_LAYOUTS.flatMap((browsers, nth) =>
  Array.from({ length: ROUNDS }, (_, round) => closingsOf(browsers, 10 * (round + 1) + nth)).flat(),
)
const whileIdle = closingsOf('one for all', 1)
  .concat(closingsOf('by turns in two', 2))
  .filter(({ tabs, opens }) => tabs === 3 && opens === 'before')
  .map((closing): Closing => ({ ...closing, opens: 'before idling' }))

test.each([...closings, ...whileIdle])(TITLE, async (closing) => expect(await mistakesAfter(closing)).toEqual([]))
