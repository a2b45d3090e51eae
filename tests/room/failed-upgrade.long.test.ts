/** A newer version of an app whose `upgrade` fails, with members in Node and a real server. */
import { expect, onTestFinished, test, vi } from 'vitest'
import { openRoom } from '../../library/room/open-in-node.ts'
import type { KeeperLimits } from '../../server/keeper/limits.ts'
import { start } from '../server/fixture.ts'
import { newFolder } from '../server/folders.ts'

interface State {
  count: number
  ballast?: string
}

const OLD = { start: { count: 0 } as State, commands: { count: (state: State) => ++state.count } }
const CORRECTED = { ...OLD, version: 2, upgrade: (state: State) => void (state.count += 100) }
const BROKEN = {
  ...OLD,
  version: 2,
  upgrade(): void {
    throw new Error('No tags')
  },
}
const MESSAGE = '`upgrade` from version 1 to 2 failed: No tags'
const [POLL, TIMEOUT] = [{ timeout: 20_000 }, 60_000]

async function serve(keeperLimits: Partial<KeeperLimits> = {}) {
  const [warn, error] = (['warn', 'error'] as const).map((name) => vi.spyOn(console, name).mockImplementation(() => {}))
  onTestFinished(() => void vi.restoreAllMocks())
  const { port } = await start({}, { keep: newFolder(), keeperLimits })
  const logged = (): string => [...warn!.mock.calls, ...error!.mock.calls].flat().join('\n')
  return { link: `http://localhost:${port}/`, logged }
}

/** Leaves the room when the test ends. */
async function open<Room extends { leave(): Promise<void> }>(opening: Promise<Room>): Promise<Room> {
  const room = await opening
  onTestFinished(() => room.leave())
  return room
}

const PLACES = [
  ['a kept room', () => ({ keeper: 'server' as const })],
  ['a room in a folder', () => ({ folder: newFolder() })],
] as const

test.each(PLACES)(
  'O4b: the old version opens %s again after an upgrade has thrown',
  async (_, placeOf) => {
    const [{ link, logged }, place] = [await serve(), placeOf()]
    const first = await openRoom({ ...OLD, ...place, link })
    await first.do.count()
    await first.leave()
    const broken = await openRoom({ ...BROKEN, ...place, link: first.link })
    await expect(broken.do.count()).rejects.toThrow(MESSAGE)
    await broken.leave()
    const again = await open(openRoom({ ...OLD, ...place, link: first.link }))
    expect([again.waiting, logged()]).toEqual([null, expect.stringContaining(MESSAGE)])
    expect(await again.do.count()).toBe(2)
  },
  TIMEOUT,
)

test.each(PLACES)(
  'O4b: the old version continues in %s beside an upgrade that throws, until a corrected one comes',
  async (_, placeOf) => {
    const { link } = await serve()
    const old = await open(openRoom({ ...OLD, ...placeOf(), link }))
    const waits = new Set<string | undefined>()
    old.subscribe(({ waiting }) => waits.add(waiting?.for))
    const broken = await open(openRoom({ ...BROKEN, ...placeOf(), link: old.link }))
    await expect(broken.do.count()).rejects.toThrow(MESSAGE)
    expect([...waits]).not.toContain('reload')
    expect(await old.do.count()).toBe(1)
    await expect.poll(() => broken.state.count, POLL).toBe(1)
    const corrected = await open(openRoom({ ...CORRECTED, ...placeOf(), link: old.link }))
    expect(await corrected.do.count()).toBe(102)
    await expect.poll(() => old.waiting?.for, POLL).toBe('reload')
  },
  TIMEOUT,
)

test.each(PLACES)(
  'O4b: a member whose upgrade throws hands %s to an old member that comes later',
  async (_, placeOf) => {
    const [{ link }, place] = [await serve(), placeOf()]
    const first = await openRoom({ ...OLD, ...place, link })
    await first.leave()
    await open(openRoom({ ...BROKEN, ...place, link: first.link }))
    const old = await open(openRoom({ ...OLD, ...placeOf(), link: first.link }))
    expect(old.waiting?.for).not.toBe('reload')
    expect([await old.do.count(), old.kept]).toEqual([1, 'keeper' in place])
  },
  TIMEOUT,
)

test.each(PLACES)(
  'O4c: after a successful upgrade of %s, the console names both versions, and a higher one rolls back',
  async (_, placeOf) => {
    const [{ link, logged }, place] = [await serve(), placeOf()]
    const first = await openRoom({ ...OLD, ...place, link })
    await first.leave()
    const upgraded = await openRoom({ ...CORRECTED, ...place, link: first.link })
    await upgraded.do.count()
    await upgraded.leave()
    const old = await openRoom({ ...OLD, ...place, link: first.link })
    await expect.poll(() => old.waiting?.for, POLL).toBe('reload')
    await old.leave()
    expect(logged()).toContain('this page has version 1 of the app, and the room has version 2')
    const rolledBack = await open(openRoom({ ...OLD, ...place, version: 3, link: first.link }))
    expect(await rolledBack.do.count()).toBe(102)
  },
  TIMEOUT,
)

test(
  "O26e: an upgrade that grows the state beyond the server's limit fails, and leaves the room to the old version",
  async () => {
    const { link } = await serve({ roomBytes: 2 ** 20 })
    const old = await open(openRoom({ ...OLD, link, keeper: 'server' }))
    const upgrade = (state: State): void => void (state.ballast = '.'.repeat(2 ** 19))
    const large = await open(openRoom({ ...OLD, version: 2, upgrade, link: old.link }))
    await expect(large.do.count()).rejects.toThrow(/^`upgrade` from version 1 to 2 failed: .*server keeps at most 256/)
    expect([await old.do.count(), old.kept]).toEqual([1, true])
    await expect.poll(() => [old.waiting, large.state], POLL).toEqual([null, { count: 1 }])
  },
  TIMEOUT,
)
