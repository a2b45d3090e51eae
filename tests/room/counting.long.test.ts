/** A counter in three browsers with random partitions and closing tabs. No two callers may get the same number. */
import { expect, test } from 'vitest'
import { prngOf } from '../support/prng.ts'
import { Machine } from '../supervisor/machine.ts'
import { Rooms } from './rooms.ts'
import type { RoomTab } from './rooms.ts'

interface Counter {
  count: number
}
const RULES = { commands: { add: (state: Counter) => ++state.count } }

test.each(Array.from({ length: 6 }, (_, seed) => seed))(
  'O1: a counter never returns a number twice under random partitions and tab closures (seed %i)',
  async (seed) => {
    const prng = prngOf(seed)
    const rooms = await Rooms.begin({ count: 0 }, RULES)
    const browsers = [rooms.first, new Machine(), new Machine()]
    const tabs: RoomTab[] = []
    for (const [k, browser] of browsers.entries()) tabs.push(await rooms.tab(browser, `tab${k}`))
    await rooms.until(() => tabs.every(({ status }) => status.voters.length === 3 && status.leader !== null))

    const answers: unknown[] = []
    for (let round = 0; round < 40; round++) {
      const k = Math.floor(prng() * 3)
      const what = prng()
      if (what < 0.15) tabs[k]!.host.options.transport.cut([tabs[(k + 1) % 3]!.host.options.tab])
      else if (what < 0.3) for (const tab of tabs) tab.host.options.transport.heal()
      else if (what < 0.35) {
        tabs[k]!.leave()
        tabs[k] = await rooms.tab(browsers[k]!, `tab${k}-${round}`)
      }
      for (const tab of tabs) {
        for (let n = prng() * 4; n > 1; n--) void rooms.submit(tab, 'add').then(([, answer]) => answers.push(answer))
      }
      await rooms.pass(prng() * 400)
    }
    for (const tab of tabs) tab.host.options.transport.heal()
    await rooms.until(
      () => tabs.every(({ proposals }) => proposals.count === 0) && new Set(tabs.map(countOf)).size === 1,
    )
    expect(answers.length).toBeGreaterThan(20)
    expect(new Set(answers).size).toBe(answers.length)
    expect(countOf(tabs[0]!)).toBeGreaterThanOrEqual(Math.max(...(answers as number[])))
  },
)

const countOf = ({ replica }: RoomTab): number => (replica.agreed as Counter).count
