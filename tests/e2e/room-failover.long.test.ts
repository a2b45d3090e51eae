/**
 * Leader tabs close and browsers are killed while Chromium and Firefox users race for seats. All tabs agree on one
 * winner per seat.
 */
import type { Page } from 'playwright-core'
import type { Browser } from 'puppeteer-core'
import { afterAll, expect, test } from 'vitest'
import { findFirefox, startFirefox } from '../support/browser.ts'
import { isPosix } from '../support/platform.ts'
import { RoomEnvironment, RoomTab, settled, until } from '../support/room-tab.ts'

/** Resolves once the page has its room. */
declare const opened: Promise<unknown>

const RACES = 45
/** The races during which the leader is lost. The tab in Firefox is always closed, never killed. */
const FAULTS: Readonly<Record<number, 'kill' | 'close'>> = { 10: 'kill', 20: 'close', 30: 'kill', 40: 'close' }
const environment = new RoomEnvironment()
let firefox: Browser | null = null
afterAll(async () => {
  await firefox?.close()
  await environment.close()
})

const isFirefox = (machine: string): boolean => machine === 'C' && findFirefox() !== null

async function open(machine: string, name: string, link: string): Promise<RoomTab> {
  if (!isFirefox(machine)) return environment.open(machine, name, link)
  firefox ??= await startFirefox()
  const page = await firefox.newPage()
  await page.goto(link.replace(/name=\w+/, `name=${name}`))
  await page.evaluate(() => opened.then(() => null))
  // This test uses only `evaluate` and `close`, which Puppeteer and Playwright have in common.
  return new RoomTab(name, page as unknown as Page)
}

test.skipIf(!isPosix)(
  'races for a seat each have one winner while leaders are closed and killed',
  { timeout: 300_000 },
  async () => {
    const first = await environment.open('A', 'A0')
    const { link } = await first.view()
    const tabs = new Map<string, RoomTab>([['A', first]])
    for (const name of ['B', 'C']) tabs.set(name, await open(name, `${name}0`, link))
    const untilAllAreHere = (): Promise<void> =>
      until('all three are here', async () => {
        const all = await Promise.all([...tabs.values()].map((tab) => tab.view()))
        return all.every(({ people, waiting }) => people.length === 3 && waiting === null)
      })
    await untilAllAreHere()
    await settled([first, tabs.get('B')!], { voters: 3 })

    const won = new Map<number, string>()
    for (let seat = 1; seat <= RACES; seat++) {
      const asked = new Map([...tabs].map(([name, tab]) => [name, tab.do('take', seat).catch(() => null)]))
      const fault = FAULTS[seat]
      if (fault !== undefined) {
        const gone = String(await tabs.get('A')!.do('where'))[0]!
        if (fault === 'kill' && !isFirefox(gone)) {
          await environment.kill(gone)
          await environment.restart(gone)
        } else await tabs.get(gone)!.page.close()
        // Puppeteer may leave a call to a closed page unanswered.
        asked.set(gone, Promise.race([asked.get(gone)!, Promise.resolve(null)]))
        tabs.set(gone, await open(gone, `${gone}${seat}`, link))
        await untilAllAreHere()
      }
      const answers = await Promise.all([...asked].map(async ([name, answer]) => [name, await answer] as const))
      const winners = answers.filter(([, answer]) => (answer as { yours?: number } | null)?.yours === seat)
      // The winner's answer may be lost with its tab.
      expect(fault === undefined ? [1] : [0, 1], `winners of seat ${seat}`).toContain(winners.length)
      if (winners[0] !== undefined) won.set(seat, winners[0][0])
    }

    await until('all have the same seats', async () => {
      const all = await Promise.all([...tabs.values()].map((tab) => tab.view()))
      return new Set(all.map(({ state }) => JSON.stringify(state.seats))).size === 1
    })
    const { state, people } = await tabs.get('A')!.view()
    expect(Object.keys(state.seats)).toHaveLength(RACES)
    const idOf = new Map(people.map(({ id, name }) => [name[0]!, id]))
    for (const [seat, name] of won) expect(state.seats[seat], `seat ${seat}`).toBe(idOf.get(name))
  },
)
