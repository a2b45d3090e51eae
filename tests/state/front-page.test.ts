/** The front page reads the registry while another tab replaces a list's link, or after that tab has crashed. */
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { personOf, summaries } from '../../client/state/front-page.ts'
import type { Browser } from '../../client/tab/browser.ts'
import { storedSuccessor } from '../../shared/list-client/link-records.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import type { ListRecord, Registry, RegistryRecord } from '../../shared/supervisor/ports.ts'
import { splitRecords } from '../../shared/supervisor/records.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { BrowsersFixture } from '../supervisor/fixture.ts'
import { ROOM } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'

const [OLD_SECRET, NEW_SECRET] = ['A'.repeat(22), `${'B'.repeat(21)}A`]
const NEW_ROOM = keysOf(NEW_SECRET).room

interface RegistryState {
  readonly lists: readonly ListRecord[]
  readonly nodes: readonly RegistryRecord[]
}

/** The registry after each write of a replacement that changes the stored lists or the old list's facts. */
const states: RegistryState[] = []

beforeAll(async () => {
  vi.stubGlobal('location', new URL('https://example.test/'))
  const fixture = await BrowsersFixture.open()
  const { storage } = fixture.laptop
  const blank = { name: '', visitedAt: 1, items: 0, pending: 0, agreedAt: null, onlyHere: true }
  storage.lists.set(ROOM, { ...blank, room: ROOM, secret: OLD_SECRET })
  const distinctPart = ({ lists, nodes }: RegistryState): string =>
    JSON.stringify([lists.map(({ room }) => room), splitRecords(nodes.filter(({ room }) => room === ROOM)).link])
  const record = (): void => {
    const state = { lists: [...storage.lists.values()], nodes: [...storage.nodes.values()] }
    if (states.length === 0 || distinctPart(state) !== distinctPart(states.at(-1)!)) states.push(state)
  }
  const open = async (tab: string, room: string, secret: string): Promise<ListClient> => {
    const options = { ...fixture.options(fixture.laptop, tab), room }
    const registry = new Proxy(options.registry, {
      get:
        (target, method) =>
        (...args: readonly unknown[]) =>
          Promise.resolve(Reflect.apply(Reflect.get(target, method), target, args)).finally(record),
    })
    const link = { secret, createSecret: () => NEW_SECRET, isKept: () => false }
    const opened = ListClient.open({ ...options, registry }, () => {}, {}, link)
    await fixture.pass(50)
    return opened
  }

  const old = await open('a', ROOM, OLD_SECRET)
  await fixture.submit(old, add('milk'))
  void old.link.replace()
  await fixture.until(() => old.link.state.is === 'replaced')
  old.leave()
  const successor = await open('b', NEW_ROOM, NEW_SECRET)
  await fixture.until(() => successor.link.inherited.length === 1)
  successor.leave()
  expect(states.at(-1)!.lists.map(({ room }) => room)).toEqual([NEW_ROOM])
})
afterAll(() => void vi.unstubAllGlobals())

/** Each read sees the state that `next` returns. */
function registryOf(next: () => RegistryState): Registry {
  const reads: Pick<Registry, 'lists' | 'nodes'> = {
    lists: async () => next().lists,
    nodes: async (room) => next().nodes.filter((record) => record.room === room),
  }
  return reads as Registry
}

test('G23a: the front page shows a list once, however its reads interleave with the writes of Replace link', async () => {
  const wrong: string[] = []
  // A schedule has the state for each of the first reads. Further reads see the last of them, as after a crash.
  const schedules = states.map((_, at) => [at])
  for (const schedule of schedules) {
    let reads = 0
    const registry = registryOf(() => states[schedule[reads++] ?? schedule.at(-1)!]!)
    const shown = await summaries({ registry, locks: null } as Browser, personOf({ id: 'ann', name: 'Ann' }))
    if (shown.length !== 1) wrong.push(`${shown.length} entries after reading the states ${schedule.join()}`)
    if (reads <= schedule.length) continue
    for (let at = schedule.at(-1)!; at < states.length; at++) schedules.push([...schedule, at])
  }
  expect(wrong).toEqual([])
})

test('G23a: the old link leads to the new list once that is stored, whichever write a crash follows', async () => {
  const successors = states.map((state) =>
    storedSuccessor(
      registryOf(() => state),
      ROOM,
    ),
  )
  expect(await Promise.all(successors)).toEqual(
    states.map(({ lists }) => (lists.some(({ room }) => room === NEW_ROOM) ? NEW_SECRET : null)),
  )
})
