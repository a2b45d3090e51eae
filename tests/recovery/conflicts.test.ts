/** Ben's edit loses a conflict, and another member of his cluster reconciles the two clusters while he is away. */
import { expect, test } from 'vitest'
import type { LifeOptions } from '../../shared/supervisor/options.ts'
import { CONFLICT_LEVEL, EAGER_LEVEL, REPLICA } from '../../shared/limits.ts'
import { conditionOf } from '../../shared/list/conditions.ts'
import { ListLives } from '../../shared/list-client/list-client.ts'
import { configurationOf } from '../../shared/raft/node.ts'
import { isMember } from '../../shared/raft/quorum.ts'
import { Machine } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { Scene, texts } from '../supervisor/fixture.ts'

const RECONCILERS = {
  keeper: { device: 'server', isSeen: () => true },
  'tab of another person': {},
  guest: { locks: null },
} as const satisfies Record<string, Partial<LifeOptions>>

type Reconciler = keyof typeof RECONCILERS

interface Fixture {
  readonly scene: Scene
  readonly ann: ListLives
  readonly reconciler: ListLives
  /** The machine of the reconciler. */
  readonly third: Machine
  /** Opens the list in a browser, and waits until everything that it had is in Ann's cluster. */
  readonly join: (machine: Machine, tab: string) => Promise<ListLives>
}

const isAdmitted = ({ host: { main } }: ListLives): boolean => main !== null && isMember(configurationOf(main), main.id)

/** `level`: the highest that all builds have. */
async function reconciledBy(kind: Reconciler, level: number): Promise<Fixture> {
  const scene = await Scene.open()
  const open = async (machine: Machine, tab: string, options: Partial<LifeOptions> = {}): Promise<ListLives> => {
    const replication = { ...REPLICA, levels: { min: 1, max: level } }
    const opened = ListLives.open({ ...scene.options(machine, tab), replication, ...options }, () => {})
    await scene.pass(50)
    return opened
  }
  const ann = await open(scene.laptop, 'ann')
  await scene.give(ann, add('Meet at 8'))
  const ben = await open(scene.phone, 'ben')
  await scene.until(() => texts(ben).length === 1 && ben.status.voters.length === 2 && ben.replica.level === Math.min(level, EAGER_LEVEL))
  const { id } = ben.replica.agreed.view().items[0]!
  scene.laptop.net.get('ann')!.cut(['ben', 'third'])
  await scene.until(() => ben.canGoOn)
  await ben.goOn()
  const third = new Machine()
  const reconciler = await open(third, 'third', RECONCILERS[kind])
  await scene.give(ann, { type: 'edit', id, revision: 1, text: 'Meet at 9' })
  await scene.give(ben, { type: 'edit', id, revision: 1, text: 'Meet at 7' })
  await scene.give(ben, add('Tickets'))
  await scene.until(() => texts(reconciler).length === 2 && (kind === 'guest' || isAdmitted(reconciler)))
  ben.leave()
  scene.laptop.net.crash('ben')
  scene.laptop.net.get('ann')!.heal()
  await scene.until(() => texts(ann).join() === 'Tickets,Meet at 9' && reconciler.areCopiesIn)
  const join = async (machine: Machine, tab: string): Promise<ListLives> => {
    const list = await open(machine, tab)
    await scene.until(() => list.host.cluster === ann.host.cluster && list.areCopiesIn && texts(list).length === 2)
    return list
  }
  return { scene, ann, reconciler, third, join }
}

const shownTexts = (list: ListLives): readonly string[] =>
  list.conflicts.flatMap(({ use }) => use.flatMap((command) => ('text' in command ? command.text : [])))

const KINDS = Object.keys(RECONCILERS) as readonly Reconciler[]

test.each([3, 4].flatMap((level) => KINDS.map((kind) => [kind, level] as const)))(
  'G9: the author sees a conflict after a %s reconciled the clusters at level %i',
  async (kind, level) => {
    const { scene, join } = await reconciledBy(kind, level)
    const ben = await join(scene.phone, 'ben-again')
    await scene.until(() => ben.conflicts.length > 0)
    expect(shownTexts(ben)).toEqual(['Meet at 7'])
  },
)

test.each(KINDS)('G13: the author sees a conflict that a %s recorded, even without the old log', async (kind) => {
  const { scene, join } = await reconciledBy(kind, CONFLICT_LEVEL)
  const emptied = new Machine()
  emptied.storage.person = scene.phone.storage.person
  const ben = await join(emptied, 'ben-again')
  expect(ben.conflicts).toMatchObject([{ isOwn: true, use: [{ text: 'Meet at 7' }] }])
})

test('G13: others see a conflict only while its author is away, and the decision of the author closes it everywhere', async () => {
  const { scene, ann, reconciler, join } = await reconciledBy('keeper', CONFLICT_LEVEL)
  expect(ann.conflicts).toMatchObject([{ isOwn: false, use: [{ text: 'Meet at 7' }] }])
  const ben = await join(scene.phone, 'ben-again')
  expect([shownTexts(ann), shownTexts(ben)]).toEqual([[], ['Meet at 7']])
  void ben.decide(ben.conflicts[0]!.id)
  expect(ben.conflicts).toEqual([])
  await scene.until(() => [ann, ben, reconciler].every(({ replica }) => replica.conflicts.open.length === 0))
})

test('G13: the author still sees a conflict that somebody else has dismissed', async () => {
  const { scene, ann, reconciler, join } = await reconciledBy('tab of another person', CONFLICT_LEVEL)
  void ann.decide(ann.conflicts[0]!.id)
  await scene.until(() => reconciler.conflicts.length === 0)
  expect(shownTexts(await join(scene.phone, 'ben-again'))).toEqual(['Meet at 7'])
})

test('G13: a keeper adds the conflicts that it stored at level 4 to the list once the level rises', async () => {
  const { scene, ann, reconciler, third } = await reconciledBy('keeper', 4)
  for (const list of [ann, reconciler]) list.leave()
  const reloaded = await scene.tab(scene.laptop, 'ann-again')
  void ListLives.open({ ...scene.options(third, 'third-again'), ...RECONCILERS.keeper }, () => {})
  await scene.until(() => shownTexts(reloaded).join() === 'Meet at 7' && scene.conflictsIn(third).length === 0)
})

test('G9: a conflict that a browser stored at level 4 is still shown at level 5, until it is decided', async () => {
  const { scene, ann, reconciler, join } = await reconciledBy('guest', 4)
  const ben = await join(scene.phone, 'ben-again')
  for (const list of [ann, reconciler, ben]) list.leave()
  const openEagerly = async (machine: Machine, tab: string): Promise<ListLives> => {
    const opened = ListLives.open({ ...scene.options(machine, tab), replication: { ...REPLICA, eagerLevel: CONFLICT_LEVEL } }, () => {})
    await scene.pass(50)
    return opened
  }
  await openEagerly(scene.laptop, 'ann-again')
  const reloaded = await openEagerly(scene.phone, 'ben-reloaded')
  await scene.until(() => reloaded.replica.level === CONFLICT_LEVEL)
  expect(reloaded.conflicts).toMatchObject([{ isOwn: true, use: [{ text: 'Meet at 7' }] }])
  await reloaded.decide(reloaded.conflicts[0]!.id)
  expect([reloaded.conflicts, scene.conflictsIn(scene.phone)]).toEqual([[], []])
})

test('C32: an older build can join a list of new builds after a delete and a forced cluster, because only a conflict raises the level', async () => {
  const scene = await Scene.open()
  const { laptop, phone } = await scene.twoVoters()
  const milk = phone.replica.agreed.view().items[0]!
  await scene.give(phone, add('tea'))
  expect(await scene.give(phone, { type: 'delete', id: milk.id, if: [conditionOf(milk)] })).toMatchObject({ ok: true })
  scene.laptop.net.get('b')!.cut(['a'])
  await scene.until(() => phone.canGoOn)
  await phone.goOn()
  await scene.give(phone, add('salt'))
  scene.laptop.net.get('b')!.heal()
  await scene.until(() => texts(laptop).length === 2 && laptop.host.cluster === phone.host.cluster)

  const replication = { ...REPLICA, levels: { min: 1, max: EAGER_LEVEL } }
  const opened = ListLives.open({ ...scene.options(new Machine(), 'older'), replication }, () => {})
  await scene.pass(50)
  const older = await opened
  await scene.until(() => texts(older).length === 2)
  expect(await scene.give(older, add('rice'))).toMatchObject({ ok: true })
})
