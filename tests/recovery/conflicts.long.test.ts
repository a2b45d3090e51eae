/** Ben's edit loses a conflict, and another member of his cluster reconciles the two clusters while he is away. */
import { expect, test } from 'vitest'
import type { SupervisorOptions } from '../../shared/supervisor/options.ts'
import { CONFLICT_LEVEL, REPLICA } from '../../shared/limits.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { configurationOf } from '../../shared/raft/node.ts'
import { isMember } from '../../shared/raft/quorum.ts'
import { Machine } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { BrowsersFixture, texts } from '../supervisor/fixture.ts'

const RECONCILERS = {
  keeper: { device: 'server', isSeen: () => true },
  'tab of another person': {},
  guest: { locks: null },
} as const satisfies Record<string, Partial<SupervisorOptions>>

type Reconciler = keyof typeof RECONCILERS

interface Fixture {
  readonly fixture: BrowsersFixture
  readonly ann: ListClient
  readonly reconciler: ListClient
  /** The machine of the reconciler. */
  readonly third: Machine
  /** Opens the list in a browser, and waits until that browser's logs are merged into Ann's cluster. */
  readonly join: (machine: Machine, tab: string) => Promise<ListClient>
}

const isAdmitted = ({ host: { main } }: ListClient): boolean =>
  main !== null && isMember(configurationOf(main), main.id)

/**
 * Sets up the conflict and lets a member of this kind reconcile it. `level`: the highest level that all builds support.
 */
async function reconciledBy(kind: Reconciler, level: number): Promise<Fixture> {
  const fixture = await BrowsersFixture.open()
  const open = async (machine: Machine, tab: string, options: Partial<SupervisorOptions> = {}): Promise<ListClient> => {
    const replication = { ...REPLICA, levels: { min: 1, max: level } }
    const opened = ListClient.open({ ...fixture.options(machine, tab), replication, ...options }, () => {})
    await fixture.pass(50)
    return opened
  }
  const ann = await open(fixture.laptop, 'ann')
  await fixture.submit(ann, add('Meet at 8'))
  const ben = await open(fixture.phone, 'ben')
  await fixture.until(() => texts(ben).length === 1 && ben.status.voters.length === 2 && ben.replica.level === level)
  const { id } = ben.replica.agreed.view().items[0]!
  fixture.laptop.net.get('ann')!.cut(['ben', 'third'])
  await fixture.until(() => ben.canForceNewCluster)
  await ben.forceNewCluster()
  const third = new Machine()
  const reconciler = await open(third, 'third', RECONCILERS[kind])
  await fixture.submit(ann, { type: 'edit', id, revision: 1, text: 'Meet at 9' })
  await fixture.submit(ben, { type: 'edit', id, revision: 1, text: 'Meet at 7' })
  await fixture.submit(ben, add('Tickets'))
  await fixture.until(() => texts(reconciler).length === 2 && (kind === 'guest' || isAdmitted(reconciler)))
  ben.leave()
  fixture.laptop.net.crash('ben')
  fixture.laptop.net.get('ann')!.heal()
  await fixture.until(() => texts(ann).join() === 'Tickets,Meet at 9' && reconciler.isReconciled)
  const join = async (machine: Machine, tab: string): Promise<ListClient> => {
    const list = await open(machine, tab)
    await fixture.until(() => list.host.cluster === ann.host.cluster && list.isReconciled && texts(list).length === 2)
    return list
  }
  return { fixture, ann, reconciler, third, join }
}

const shownTexts = (list: ListClient): readonly string[] =>
  list.conflicts.flatMap(({ use }) => use.flatMap((command) => ('text' in command ? command.text : [])))

const KINDS = Object.keys(RECONCILERS) as readonly Reconciler[]

test.each([3, 4].flatMap((level) => KINDS.map((kind) => [kind, level] as const)))(
  'G9: the author sees a conflict after a %s reconciled the clusters at level %i',
  async (kind, level) => {
    const { fixture, join } = await reconciledBy(kind, level)
    const ben = await join(fixture.phone, 'ben-again')
    await fixture.until(() => ben.conflicts.length > 0)
    expect(shownTexts(ben)).toEqual(['Meet at 7'])
  },
)

test.each(KINDS)('G13b: the author sees a conflict that a %s recorded, even without the old log', async (kind) => {
  const { fixture, join } = await reconciledBy(kind, CONFLICT_LEVEL)
  const emptied = new Machine()
  emptied.storage.person = fixture.phone.storage.person
  const ben = await join(emptied, 'ben-again')
  expect(ben.conflicts).toMatchObject([{ isOwn: true, use: [{ text: 'Meet at 7' }] }])
})

test("G13b: other users see a conflict only while its author is away, and the author's decision closes it everywhere", async () => {
  const { fixture, ann, reconciler, join } = await reconciledBy('keeper', CONFLICT_LEVEL)
  expect(ann.conflicts).toMatchObject([{ isOwn: false, use: [{ text: 'Meet at 7' }] }])
  const ben = await join(fixture.phone, 'ben-again')
  expect([shownTexts(ann), shownTexts(ben)]).toEqual([[], ['Meet at 7']])
  void ben.decide(ben.conflicts[0]!.id)
  expect(ben.conflicts).toEqual([])
  await fixture.until(() => [ann, ben, reconciler].every(({ replica }) => replica.conflicts.open.length === 0))
})

test('G13b: the author still sees a conflict that another user has dismissed', async () => {
  const { fixture, ann, reconciler, join } = await reconciledBy('tab of another person', CONFLICT_LEVEL)
  void ann.decide(ann.conflicts[0]!.id)
  await fixture.until(() => reconciler.conflicts.length === 0)
  expect(shownTexts(await join(fixture.phone, 'ben-again'))).toEqual(['Meet at 7'])
})

test('G13d: a keeper adds the conflicts that it stored at level 4 to the list once the level rises', async () => {
  const { fixture, ann, reconciler, third } = await reconciledBy('keeper', 4)
  for (const list of [ann, reconciler]) list.leave()
  const reloaded = await fixture.tab(fixture.laptop, 'ann-again')
  void ListClient.open({ ...fixture.options(third, 'third-again'), ...RECONCILERS.keeper }, () => {})
  await fixture.until(() => shownTexts(reloaded).join() === 'Meet at 7' && fixture.conflictsIn(third).length === 0)
})

test('G9b: a conflict that a browser stored at level 4 is still shown above it, until it is decided', async () => {
  const { fixture, ann, reconciler, join } = await reconciledBy('guest', 4)
  const ben = await join(fixture.phone, 'ben-again')
  for (const list of [ann, reconciler, ben]) list.leave()
  await fixture.tab(fixture.laptop, 'ann-again')
  const reloaded = await fixture.tab(fixture.phone, 'ben-reloaded')
  await fixture.until(() => reloaded.replica.level >= CONFLICT_LEVEL)
  expect(reloaded.conflicts).toMatchObject([{ isOwn: true, use: [{ text: 'Meet at 7' }] }])
  await reloaded.decide(reloaded.conflicts[0]!.id)
  expect([reloaded.conflicts, fixture.conflictsIn(fixture.phone)]).toEqual([[], []])
})
