/** Checks the cluster panel after tabs have closed, on a sample of the cases in `closing-tabs.search.test.ts`. */
import { expect, test } from 'vitest'
import { closingsOf, mistakesAfter, TITLE } from './closing-tabs.ts'

/** Seeds that cover every number of tabs and of closing ones. */
const IN_ONE_BROWSER = [11_002, 11_013, 11_019, 11_025, 11_034, 11_041, 11_055, 11_061, 11_068, 11_072]
const IN_SEVERAL_BROWSERS = [10_017, 10_062, 12_034, 13_003, 13_040]

const closings = [
  ...closingsOf('one each', 10),
  ...closingsOf('one for all', 11),
  ...closingsOf('one and another', 12),
  ...closingsOf('by turns in two', 13),
].filter(({ seed }) => IN_ONE_BROWSER.includes(seed) || IN_SEVERAL_BROWSERS.includes(seed))

test.each(closings)(TITLE, async (closing) => expect(await mistakesAfter(closing)).toEqual([]))
