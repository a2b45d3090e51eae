/** Leader tabs close and browsers are killed while users race for seats. All tabs agree on one winner per seat. */
import { afterAll, expect, test } from 'vitest'
import { RoomEnvironment, until, type RoomTab } from '../support/room-tab.ts'

const RACES = 200
const environment = new RoomEnvironment()
afterAll(() => environment.close())

test(`${RACES} races for a seat each have one winner while leaders are closed and killed`, { timeout: 600_000 }, async () => {
  const first = await environment.open('A', 'A0')
  const { link } = await first.view()
  const tabs = new Map<string, RoomTab>([['A', first]])
  for (const name of ['B', 'C']) tabs.set(name, await environment.open(name, `${name}0`, link))
  const areAllHere = (): Promise<boolean> =>
    Promise.all([...tabs.values()].map((tab) => tab.view())).then((all) =>
      all.every(({ people, waiting }) => people.length === 3 && waiting === null),
    )
  await until('all three are here', areAllHere)

  const won = new Map<number, string>()
  for (let seat = 1; seat <= RACES; seat++) {
    const asked = [...tabs].map(async ([name, tab]) => [name, await tab.do('take', seat).catch(() => null)] as const)
    if (seat % 20 === 0) {
      const gone = String(await tabs.get('A')!.do('where'))[0]!
      if (seat % 40 === 0) {
        await environment.kill(gone)
        await environment.restart(gone)
      } else await tabs.get(gone)!.page.close()
      tabs.set(gone, await environment.open(gone, `${gone}${seat}`, link))
      await until(`${gone} is back`, areAllHere)
    }
    const answers = await Promise.all(asked)
    const winners = answers.filter(([, answer]) => (answer as { yours?: number } | null)?.yours === seat)
    expect(winners.length, `seat ${seat}`).toBeLessThanOrEqual(1)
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
})
