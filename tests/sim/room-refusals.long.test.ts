/** What becomes of a room's commands when their page ends, with the library's own `openRoomIn` on simulated ports. */
import { afterEach, describe, expect, test, vi } from 'vitest'
import { LIMITS } from '../../shared/limits.ts'
import type { SimMachine } from '../../shared/sim/machine.ts'
import { FAST } from './encrypted/deployment.ts'
import { Scenario, type ScenarioTab } from './kept-room/scenario.ts'

interface Ledger {
  readonly entries: string[]
  isClosed: boolean
  padding: string
}

const LEDGER = {
  start: { entries: [], isClosed: false, padding: '' } as Ledger,
  commands: {
    add(state: Ledger, what: string): void {
      if (state.isClosed) throw Object.assign(new Error('Closed.'), { code: 'closed' })
      state.entries.push(what)
    },
    close: (state: Ledger): void => void (state.isClosed = true),
    pad: (state: Ledger, letter: string): void => void (state.padding = letter.repeat(30 * LIMITS.entryBytes)),
  },
}
const refusalOf = (argument: string): unknown => ({
  command: 'add',
  argument,
  error: expect.objectContaining({ message: 'Closed.', code: 'closed' }),
})

afterEach(() => vi.restoreAllMocks())

class Fixture extends Scenario<Ledger> {
  readonly ada = this.newBrowser()
  readonly ben = this.newBrowser()

  /** Both browsers have stored the kept room, and no page is open. */
  static async begin(seed = 1): Promise<Fixture> {
    vi.spyOn(console, 'warn').mockImplementation(() => {})
    const fixture = new Fixture(LEDGER, seed)
    await fixture.visit(fixture.ada, (tab) => tab.do('add', 'Rent'), { createsRoom: true })
    await fixture.visit(fixture.ben, () => {})
    return fixture
  }

  setOnline({ index }: SimMachine, isOnline: boolean): void {
    Object.assign(this.deployment.routeOf(index), isOnline ? { up: FAST, down: FAST } : { up: 0, down: 0 })
  }

  /** Ben leaves these commands pending in a page without a network. */
  async submitOffline(...commands: (readonly [name: string, argument: string])[]): Promise<void> {
    this.setOnline(this.ben, false)
    await this.visit(this.ben, (tab) => commands.forEach(([name, argument]) => submit(tab, name, argument)))
    this.setOnline(this.ben, true)
  }

  closeLedger(): Promise<unknown> {
    return this.visit(this.ada, (tab) => tab.do('close'))
  }
}

function submit({ page, room }: ScenarioTab<Ledger>, name: string, argument: string): void {
  page.deliver(() => void room!.do[name]!(argument).catch(() => {}))
}

describe('O39', () => {
  test.each([false, true])("a closed page's command is reported once, after openRoom (early: %s)", async (early) => {
    const fixture = await Fixture.begin()
    await fixture.submitOffline(['add', 'Hotel'], ['pad', 'x'], ['add', 'Taxi'])
    await fixture.closeLedger()
    for (let visits = 0; visits < 2; visits++) await fixture.visit(fixture.ben, () => fixture.wait(5_000), { early })
    expect(fixture.refusals).toEqual([refusalOf('Hotel'), refusalOf('Taxi')])
    expect(fixture.ben.storage.unsettled).toBe(0)
  })

  test('a command of a closed page that succeeds is not reported', async () => {
    const fixture = await Fixture.begin()
    await fixture.submitOffline(['add', 'Hotel'])
    expect(await fixture.visit(fixture.ben, (tab) => tab.do('close').then(() => tab.state.entries))).toContain('Hotel')
    expect([fixture.refusals, fixture.ben.storage.unsettled]).toEqual([[], 0])
  })

  test.each([undefined, false])('the console gets the refusal once if onRefused is %s', async (onRefused) => {
    const error = vi.spyOn(console, 'error').mockImplementation(() => {})
    const fixture = await Fixture.begin()
    await fixture.submitOffline(['add', 'Hotel'])
    await fixture.closeLedger()
    for (let visits = 0; visits < 2; visits++) await fixture.visit(fixture.ben, () => {}, { onRefused })
    expect(error).toHaveBeenCalledExactlyOnceWith(
      expect.stringContaining('add of an earlier visit was refused: Closed.'),
    )
  })

  test.each([
    ['the log', 0],
    ['a snapshot', 12],
  ])(
    "a command that was refused while its page was closed is reported from %s, with the error's fields",
    async (_, pads) => {
      const fixture = await Fixture.begin()
      await fixture.closeLedger()
      const [ada, ben] = [await fixture.open(fixture.ada), await fixture.open(fixture.ben)]
      const applied = ada.client!.replica.lastApplied
      // Ada's tab runs the keeper, and so answers only after Ben has stored the command and gone.
      ada.page.freeze()
      submit(ben, 'add', 'Hotel')
      await fixture.wait(1_000, () => fixture.ben.storage.unsettled > 0)
      ben.page.freeze()
      ada.thaw()
      expect(await fixture.wait(5_000, () => ada.client!.replica.history.calls.at(-1)?.argument === 'Hotel')).toBe(true)
      ben.crash()
      for (let k = 0; k < pads; k++) await ada.do('pad', 'ab'[k % 2])
      await fixture.wait(5_000)
      const again = await fixture.open(fixture.ben)
      await fixture.wait(1_000)
      expect(again.client!.host.main!.log.base.index > applied).toBe(pads > 0)
      expect(fixture.refusals).toEqual([refusalOf('Hotel')])
    },
  )

  test.each(['close', 'crash'] as const)('a %s right after the report does not repeat it', async (how) => {
    const fixture = await Fixture.begin()
    await fixture.submitOffline(['add', 'Hotel'])
    await fixture.closeLedger()
    const tab = fixture.load(fixture.ben)
    await fixture.wait(10_000, () => fixture.refusals.length > 0)
    tab[how]()
    expect(fixture.ben.storage.unsettled).toBe(1)
    await fixture.visit(fixture.ben, () => fixture.wait(10_000))
    expect([fixture.refusals, fixture.ben.storage.unsettled]).toEqual([[refusalOf('Hotel')], 0])
  })

  test("two tabs report a closed page's command once, and an open tab's command goes only to its caller", async () => {
    const fixture = await Fixture.begin()
    await fixture.submitOffline(['add', 'Hotel'])
    await fixture.closeLedger()
    const tabs = [fixture.load(fixture.ben), fixture.load(fixture.ben)]
    await fixture.wait(10_000)
    await expect(tabs[0]!.do('add', 'Taxi')).rejects.toThrow('Closed.')
    tabs[0]!.close()
    await fixture.wait(15_000)
    expect(fixture.refusals).toEqual([refusalOf('Hotel')])
  })

  test('a refusal waits for the person who made the command, while others use that browser', async () => {
    const error = vi.spyOn(console, 'error').mockImplementation(() => {})
    const fixture = await Fixture.begin()
    const visitAs = (options: object): Promise<unknown> =>
      fixture.visit(fixture.ben, () => fixture.wait(5_000), options)
    fixture.setOnline(fixture.ben, false)
    await fixture.visit(fixture.ben, (tab) => submit(tab, 'add', 'Hotel'), { person: 'cy' })
    fixture.setOnline(fixture.ben, true)
    await fixture.closeLedger()
    for (const options of [{ person: 'dov' }, { person: 'dov', onRefused: undefined }, {}]) await visitAs(options)
    expect([fixture.refusals, error.mock.calls, fixture.ben.storage.unsettled]).toEqual([[], [], 0])
    for (let visits = 0; visits < 2; visits++) await visitAs({ person: 'cy' })
    expect(fixture.refusals).toEqual([refusalOf('Hotel')])
  })

  test('a command that leave() rejected as pending is reported at the next visit', async () => {
    const fixture = await Fixture.begin()
    await fixture.closeLedger()
    fixture.setOnline(fixture.ben, false)
    await fixture.visit(fixture.ben, async (tab) => {
      tab.page.deliver(() => void Promise.resolve().then(() => tab.room!.leave()))
      await expect(tab.do('add', 'Taxi')).rejects.toThrow('left the room before add was agreed')
    })
    fixture.setOnline(fixture.ben, true)
    await fixture.visit(fixture.ben, () => {})
    expect(fixture.refusals).toEqual([refusalOf('Taxi')])
  })
})

test('O17c: a confirmed command is shown when the room is left at once and reopened offline', async () => {
  for (let seed = 1; seed <= 8; seed++) {
    const fixture = await Fixture.begin(seed)
    const tab = await fixture.open(fixture.ben)
    const addAndLeave = async (): Promise<void> => {
      await tab.room!.do['add']!('Hotel')
      await tab.room!.leave()
      tab.close()
    }
    tab.page.deliver(() => void addAndLeave())
    await fixture.wait(10_000)
    fixture.setOnline(fixture.ben, false)
    expect((await fixture.open(fixture.ben)).state.entries, `seed ${seed}`).toEqual(['Rent', 'Hotel'])
  }
})
