/** Ben's edit loses a conflict, and another member of his cluster reconciles the two clusters while he is away. */
import { expect, test } from 'vitest'
import type { LifeOptions } from '../../shared/life/options.ts'
import { REPLICA } from '../../shared/limits.ts'
import { ListLives } from '../../shared/open-list/list-lives.ts'
import { Machine } from '../life/machine.ts'
import { add } from '../life/replicas.ts'
import { Scene, texts } from '../life/scene.ts'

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
  /** Opens the list in a browser, and waits until everything that it had is in Ann's cluster. */
  readonly join: (machine: Machine, tab: string) => Promise<ListLives>
}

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
  await scene.until(() => texts(ben).length === 1 && ben.status.voters.length === 2 && ben.replica.level === level)
  const { id } = ben.replica.agreed.view().items[0]!
  scene.laptop.net.get('ann')!.cut(['ben', 'third'])
  await scene.until(() => ben.canGoOn)
  await ben.goOn()
  const reconciler = await open(new Machine(), 'third', RECONCILERS[kind])
  await scene.give(ann, { type: 'edit', id, revision: 1, text: 'Meet at 9' })
  await scene.give(ben, { type: 'edit', id, revision: 1, text: 'Meet at 7' })
  await scene.give(ben, add('Tickets'))
  await scene.until(() => texts(reconciler).length === 2 && (kind === 'guest' || reconciler.status.role !== 'learner'))
  ben.leave()
  scene.laptop.net.crash('ben')
  scene.laptop.net.get('ann')!.heal()
  await scene.until(() => texts(ann).join() === 'Tickets,Meet at 9' && reconciler.areCopiesIn)
  const join = async (machine: Machine, tab: string): Promise<ListLives> => {
    const list = await open(machine, tab)
    await scene.until(() => list.host.cluster === ann.host.cluster && list.areCopiesIn && texts(list).length === 2)
    return list
  }
  return { scene, ann, reconciler, join }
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
