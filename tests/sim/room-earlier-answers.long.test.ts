/** Who hears that a merge has changed the answer of a command whose page has closed (O10b). */
import { beforeEach, expect, test, vi } from 'vitest'
import type { SimMachine } from '../../shared/sim/machine.ts'
import { Scenario, type ScenarioTab } from './kept-room/scenario.ts'

interface Seats {
  readonly seats: Record<string, string>
}

type Booking = readonly [seat: string, name: string]

const SEATS = {
  start: { seats: {} },
  commands: {
    take: (state: Seats, [seat, name]: Booking): string => (state.seats[seat] ??= name),
    book(state: Seats, [seat, name]: Booking): string {
      if (seat in state.seats) throw Object.assign(new Error('Taken.'), { code: 'taken' })
      return (state.seats[seat] = name)
    },
  },
}
const MERGED_WITHIN = 20_000
const BEFORE = { status: 'fulfilled', value: 'Ada' }
const TAKEN: unknown = expect.objectContaining({ message: 'Taken.', code: 'taken' })
const CHANGE = { command: 'take', argument: ['9', 'Ada'], before: BEFORE, after: { status: 'fulfilled', value: 'Ben' } }

beforeEach(() => {
  for (const level of ['warn', 'error'] as const) vi.spyOn(console, level).mockImplementation(() => {})
  return () => void vi.restoreAllMocks()
})

class Fixture extends Scenario<Seats> {
  readonly desk = this.newBrowser()
  readonly phone = this.newBrowser()

  /**
   * Ada gets seat 9 at the desk, and Ben on his phone, with a restore between them. Ben's side is the longer one. If it
   * is the earlier one too, it replaces the keeper's log, and the keeper runs Ada's command again.
   */
  static async begin(command: 'take' | 'book', first: 'ada' | 'ben'): Promise<Fixture> {
    const fixture = new Fixture(SEATS)
    await fixture.visit(fixture.desk, (tab) => tab.do('take', ['1', 'Cy']), { createsRoom: true })
    const backup = fixture.server.disk
    const visits = [
      () => fixture.visit(fixture.desk, (tab) => tab.do(command, ['9', 'Ada']), { person: 'ada' }),
      () => fixture.visit(fixture.phone, takeSeatsForBen, { person: 'ben' }),
    ]
    if (first === 'ben') visits.reverse()
    await visits[0]!()
    await fixture.restore(backup)
    await visits[1]!()
    return fixture
  }

  /** Resolves to what `onChangedAnswer` got during a visit that is long enough for a merge. */
  async changesFor(person: string, browser: SimMachine): Promise<readonly object[]> {
    const changes: object[] = []
    const onChangedAnswer = (change: object): void => void changes.push(change)
    await this.visit(browser, () => this.wait(MERGED_WITHIN), { person, onChangedAnswer })
    return changes
  }
}

async function takeSeatsForBen(tab: ScenarioTab<Seats>): Promise<void> {
  for (const seat of ['9', '10', '11']) await tab.do('take', [seat, 'Ben'])
}

test.each([
  ['her own page', 'ada'],
  ["the keeper in another browser's tab", 'ben'],
] as const)('O10b: a person hears once of a changed answer of a closed page, if %s merges', async (_, first) => {
  const fixture = await Fixture.begin('take', first)
  expect(await fixture.changesFor('ben', fixture.phone)).toEqual([])
  expect(await fixture.changesFor('ada', fixture.desk)).toEqual([CHANGE])
  expect(await fixture.changesFor('ada', fixture.desk)).toEqual([])
})

test('O10b: a changed answer waits for its person, and for a page with onChangedAnswer', async () => {
  const fixture = await Fixture.begin('take', 'ada')
  expect(await fixture.changesFor('ben', fixture.desk)).toEqual([])
  await fixture.visit(fixture.desk, () => fixture.wait(MERGED_WITHIN), { person: 'ada', onChangedAnswer: undefined })
  expect(await fixture.changesFor('ada', fixture.desk)).toEqual([CHANGE])
})

test.each(['ada', 'ben'] as const)(
  'O20: a confirmed command that fails after a restore is named to its person and to onLostChanges (%s booked first)',
  async (first) => {
    const fixture = await Fixture.begin('book', first)
    await fixture.changesFor('ben', fixture.phone)
    const after = { status: 'rejected', reason: TAKEN }
    expect(await fixture.changesFor('ada', fixture.desk)).toEqual([{ ...CHANGE, command: 'book', after }])
    const failed = [{ command: 'book', argument: ['9', 'Ada'], by: 'ada', error: TAKEN }]
    expect(fixture.losses[0]).toEqual({ commands: 1, tasks: 0, failed })
  },
)

test.each(['thaw', 'crash'] as const)(
  'O10b: the changed answer of a frozen tab goes to no other tab while it is open, and is reported once after a %s',
  async (end) => {
    const fixture = new Fixture(SEATS)
    await fixture.visit(fixture.phone, takeSeatsForBen, { createsRoom: true })
    const backup = fixture.server.disk
    const changes: object[] = []
    const onChangedAnswer = (change: object): void => void changes.push(change)
    const caller = await fixture.open(fixture.desk, { person: 'ada', onChangedAnswer })
    const sibling = await fixture.open(fixture.desk, { person: 'ada' })
    await caller.do('take', ['5', 'Ada'])
    await fixture.wait(2_000)
    for (const { page } of [caller, sibling]) page.freeze()
    await fixture.restore(backup)
    await fixture.visit(fixture.phone, async (tab) => {
      for (const seat of ['5', '6', '7']) await tab.do('take', [seat, 'Ben'])
    })
    sibling.thaw()
    await fixture.wait(3 * MERGED_WITHIN)
    expect([sibling.state.seats['5'], sibling.client!.isReconciled]).toEqual(['Ben', true])
    caller[end]()
    await fixture.wait(3 * MERGED_WITHIN)
    for (const tab of [caller, sibling]) if (tab.page.isAlive) tab.close()
    const [toCaller, toNext] = [changes, await fixture.changesFor('ada', fixture.desk)]
    const told = end === 'thaw' ? toCaller : [...fixture.changedAnswers, ...toNext]
    expect([told.length, toCaller.length + toNext.length + fixture.changedAnswers.length]).toEqual([1, 1])
  },
)
