/**
 * A keeper, the only voter, is restored from a backup while no tab has the list open. Browsers that visited before and
 * after then have different histories.
 */
import { describe, expect, test } from 'vitest'
import { createNextCluster } from '../../shared/recovery/new-cluster.ts'
import { retireNodes } from '../../shared/recovery/retire-nodes.ts'
import type { SupervisorOptions } from '../../shared/supervisor/options.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { ListReplica } from '../../shared/list-client/list-replica.ts'
import { decodeRecord, encodeRecord } from '../../shared/wire/journal-record.ts'
import { Machine, ROOM } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { BrowsersFixture, texts } from '../supervisor/fixture.ts'

const sorted = (list: ListClient): string => texts(list).toSorted().join()

class KeptList {
  readonly fixture: BrowsersFixture
  /** The keeper's random number, which decides how many terms it skips. The same number twice makes it reuse a term. */
  draw = 0.5
  keeper!: ListClient
  readonly #options: Partial<SupervisorOptions>
  readonly #tabs = new Map<ListClient, string>()

  private constructor(fixture: BrowsersFixture, options: Partial<SupervisorOptions>) {
    this.fixture = fixture
    this.#options = options
  }

  static async create(options: Partial<SupervisorOptions> = {}): Promise<KeptList> {
    const kept = new KeptList(await BrowsersFixture.open(1), options)
    await kept.startKeeper()
    await kept.fixture.submit(kept.keeper, add('tent'))
    return kept
  }

  async startKeeper(): Promise<void> {
    const { clock } = this.fixture.laptop
    const drawn = {
      now: () => clock.now(),
      wall: () => clock.wall(),
      wake: clock.wake.bind(clock),
      random: () => this.draw,
    }
    this.keeper = await this.open(this.fixture.laptop, { device: 'server', clock: drawn })
    await this.fixture.until(() => this.keeper.status.leader !== null)
  }

  async open(machine: Machine, options: Partial<SupervisorOptions> = {}): Promise<ListClient> {
    const tab = `tab${this.#tabs.size}`
    const opening = ListClient.open(
      { ...this.fixture.options(machine, tab), isSeen: () => true, ...this.#options, ...options },
      () => {},
    )
    await this.fixture.pass(50)
    this.#tabs.set(await opening, tab)
    return opening
  }

  async close(list: ListClient): Promise<void> {
    list.leave()
    await this.fixture.pass(50)
    this.fixture.laptop.net.crash(this.#tabs.get(list)!)
  }

  /** Opens the list, adds these items and leaves it open. */
  async visit(machine: Machine, ...items: readonly string[]): Promise<ListClient> {
    const list = await this.open(machine)
    await this.fixture.until(() => list.status.leader !== null)
    for (const item of items) await this.fixture.submit(list, add(item))
    return list
  }

  /** Stops the keeper, takes a backup and restarts it. Returns a function that restarts the keeper from that backup. */
  async backUp(): Promise<(draw: number) => Promise<void>> {
    await this.close(this.keeper)
    const { journals, nodes } = this.fixture.laptop.storage
    const backup = structuredClone({ journals, nodes })
    await this.startKeeper()
    return async (draw) => {
      await this.close(this.keeper)
      journals.clear()
      nodes.clear()
      for (const [node, records] of backup.journals) journals.set(node, new Map(records))
      for (const [node, record] of backup.nodes) nodes.set(node, record)
      this.draw = draw
      await this.startKeeper()
    }
  }

  expectAll(lists: readonly ListClient[], items: string): Promise<void> {
    return this.fixture.until(() =>
      [this.keeper, ...lists].every(
        (list) => sorted(list) === items && !list.isSwitching && list.host.cluster === this.keeper.host.cluster,
      ),
    )
  }
}

describe('term skipping by a sole voter', () => {
  test('G11: a keeper that starts twice from the same backup leads in different terms', async () => {
    const kept = await KeptList.create()
    const restore = await kept.backUp()
    const before = kept.keeper.status.term
    await restore(0.25)
    expect(kept.keeper.status.term).not.toBe(before)
  })

  test.each([
    ['skips terms once the list has been on another device', true],
    ['uses the next term if the list has never left it', false],
  ])('G11: a browser that is the sole voter %s', async (_, isShared) => {
    const fixture = await BrowsersFixture.open()
    const laptop = await fixture.tab(fixture.laptop, 'a')
    await fixture.submit(laptop, add('milk'))
    if (isShared) {
      const guest = await fixture.tab(fixture.phone, 'b', () => {}, {}, null)
      await fixture.until(() => texts(guest).length === 1 && guest.status.leader !== null)
      guest.leave()
    }
    const { term } = laptop.status
    laptop.leave()
    const reloaded = await fixture.tab(fixture.laptop, 'c')
    await fixture.submit(reloaded, add('salt'))
    expect(reloaded.status.term > term + 1).toBe(isShared)
  })
})

describe.each([
  ['a higher term', 0.75],
  ['a lower term', 0.25],
  ['the same term', 0.5],
])('a keeper is restored from a backup and leads in %s', (_, draw) => {
  test.each([
    ['shorter than', []],
    ['as long as', ['rope', 'salt']],
    ['longer than', ['rope', 'salt', 'stove', 'tea']],
  ])("G10c R22: both histories are merged if the restored keeper's new log is %s the old one", async (_, later) => {
    const kept = await KeptList.create()
    const restore = await kept.backUp()
    const ann = new Machine()
    await kept.close(await kept.visit(ann, 'lamp', 'map'))
    await restore(draw)
    await kept.fixture.pass(1_000)
    const others = later.length === 0 ? [] : [await kept.visit(new Machine(), ...later)]
    const returned = await kept.visit(ann, 'pan')
    await kept.expectAll([returned, ...others], ['lamp', 'map', 'pan', ...later, 'tent'].join())
    expect(returned.phase.at).toBe('here')
  })

  test("G10 G14: a restored keeper's snapshot does not replace the agreed edits of a returning browser", async () => {
    const { settings } = new Machine().options('any')
    const kept = await KeptList.create({ snapshotAfter: 1, settings: { ...settings, logTail: 0 } })
    const restore = await kept.backUp()
    const ann = new Machine()
    await kept.close(await kept.visit(ann, 'lamp'))
    await restore(draw)
    const later = Array.from({ length: 30 }, (_, k) => `rope ${k}`).toSorted()
    const ben = await kept.visit(new Machine(), ...later)
    expect(kept.keeper.host.main!.log.base.index).toBeGreaterThan(15)
    await kept.expectAll([await kept.visit(ann), ben], ['lamp', ...later, 'tent'].join())
  })
})

test('G10b: an edit that depends on the lost history is not sent to the restored keeper before that history is merged', async () => {
  const kept = await KeptList.create()
  const restore = await kept.backUp()
  const ann = new Machine()
  await kept.close(await kept.visit(ann, 'lamp'))
  await restore(0.75)
  await kept.visit(new Machine(), 'rope', 'salt', 'stove', 'tea')
  const returned = await ListClient.open({ ...kept.fixture.options(ann, 'returned'), isSeen: () => true }, () => {})
  await kept.fixture.pass(0)
  const lamp = returned.replica.agreed.view().items.find(({ text }) => text === 'lamp')!
  await kept.fixture.submit(returned, { type: 'add', after: lamp.id, text: 'map' })
  await kept.expectAll([returned], 'lamp,map,rope,salt,stove,tea,tent')
})

test('G12: an agreed edit survives a restore although its browser had not stored the commit index', async () => {
  const kept = await KeptList.create()
  const restore = await kept.backUp()
  const ann = new Machine()
  const first = await kept.visit(ann, 'lamp')
  await kept.close(first)
  // Simulate a crash before any commit index of this visit was stored: the journal keeps the entries, but knows of no
  // commit.
  for (const records of ann.storage.journals.values()) {
    for (const [number, bytes] of records) {
      const read = decodeRecord(number, bytes)
      if (read.ok && 'commitIndex' in read.value) {
        records.set(number, encodeRecord(number, { ...read.value, commitIndex: 0 }))
      }
    }
  }
  await restore(0.75)
  await kept.expectAll([await kept.visit(ann)], 'lamp,tent')
})

test('G4: a tab can force a new cluster if its only voter is connected, but was restored to a configuration that needs other votes', async () => {
  const kept = await KeptList.create()
  const [ann, ben] = [new Machine(), new Machine()]
  const [first, second] = [await kept.visit(ann, 'lamp'), await kept.visit(ben, 'rope')]
  await kept.fixture.until(() => kept.keeper.status.voters.length === 3)
  const { journals, nodes } = kept.fixture.laptop.storage
  const backup = structuredClone({ journals, nodes })
  await kept.close(second)
  await kept.fixture.until(() => first.status.voters.length === 1)
  await kept.fixture.submit(first, add('map'))
  await kept.close(first)
  await kept.close(kept.keeper)
  for (const [node, records] of backup.journals) journals.set(node, records)
  for (const [node, record] of backup.nodes) nodes.set(node, record)
  kept.keeper = await kept.open(kept.fixture.laptop, { device: 'server' })

  const returned = await kept.open(ann)
  await kept.fixture.pass(15_000)
  expect(returned.status).toMatchObject({ leader: null, majority: true })
  expect(returned.canForceNewCluster).toBe(true)
  void returned.forceNewCluster()
  await kept.expectAll([returned], 'lamp,map,rope,tent')
})

test('G10c: a diverged node with an empty log is replaced by a new node in the same cluster', async () => {
  const fixture = await BrowsersFixture.open(100)
  await fixture.tab(fixture.laptop, 'a')
  const newcomer = await fixture.tab(fixture.phone, 'b')
  // As if no peer could send its log (I10).
  void newcomer.host.logFetcher.fetch()
  newcomer.host.logFetcher.finish()
  await fixture.until(() => newcomer.host.main !== null)
  expect(newcomer.host.main!.log.lastIndex).toBe(0)
  const options = fixture.phone.options('any')
  expect(await createNextCluster(options, () => new ListReplica(options.replication), newcomer.host, 1)).toBe(
    newcomer.host.cluster,
  )
})

describe('a follower whose state differs although its log matches', () => {
  /** Changes the state without a log entry, as a bug in the state machine would. */
  const corrupt = (list: ListClient): unknown =>
    list.replica.agreed.apply(list.replica.level, add('ghost'), { id: 't0_ghost.1' })

  test("C23: a follower's corrupted state is detected when the cluster goes idle, and is rebuilt from the logs", async () => {
    const kept = await KeptList.create()
    const ann = await kept.visit(new Machine(), 'lamp')
    await kept.fixture.pass(3_000)
    corrupt(ann)
    await kept.fixture.submit(ann, add('map'))
    await kept.expectAll([ann], 'lamp,map,tent')
  })

  test("C23: a follower's corrupted state is detected when it reconnects to its leader, even if the cluster never goes idle", async () => {
    const kept = await KeptList.create({ restAfter: Infinity })
    const ann = await kept.visit(new Machine(), 'lamp')
    await kept.close(kept.keeper)
    corrupt(ann)
    await kept.startKeeper()
    await kept.expectAll([ann], 'lamp,tent')
  })

  test('C11: a follower stops at a second state mismatch, and after retiring its node the edits in its log are merged back', async () => {
    const kept = await KeptList.create()
    const machine = new Machine()
    const ann = await kept.visit(machine, 'lamp')
    corrupt(ann)
    await kept.expectAll([ann], 'lamp,tent')
    const restore = await kept.backUp()
    await kept.fixture.submit(ann, add('map'))
    corrupt(ann)
    await kept.fixture.submit(ann, add('pan'))

    await kept.fixture.until(() => ann.phase.at === 'stopped')
    expect(ann.phase).toMatchObject({ why: { why: 'disagrees' } })

    await kept.close(ann)
    await retireNodes(machine.options('any'), ROOM, ann.host.cluster)
    await restore(0.75)
    await kept.expectAll([await kept.visit(machine)], 'lamp,map,pan,tent')
  })
})
