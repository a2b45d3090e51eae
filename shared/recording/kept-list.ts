/** The scenario of a list that a server keeps (A17): the server leads, and nobody waits for a phone that sleeps. */
import { editsSince, knowsCommitted, latestTerm, leaderIn } from './glances.ts'
import { add, called, isSeen } from './steps.ts'
import type { LessonButton, Scenario, Scene } from './steps.ts'
import type { DrawnNode, Picture, Sailor } from './types.ts'

/** The first lighthouse. */
const PHAROS: Sailor = { node: 'pharos', person: 'pharos', name: 'Pharos' }

export const KEPT_LIST: Scenario = {
  id: 'kept-list',
  nodes: 4,
  keeper: PHAROS,
  begins: 'with a leader',
  isLucky: (end) => leaderIn(end)?.id === PHAROS.node && latestTerm(end) === 1,
  steps: [
    {
      text: (scene) => scene.says.keptList.leads(PHAROS.name, called(scene, awake(scene.now))),
      offers: sleep,
      until: ({ now }) => asleep(now).length > 0,
    },
    {
      text: (scene) => scene.says.keptList.noVote(called(scene, asleep(scene.now)[0] ?? null), called(scene, awake(scene.now))),
      offers: sleep,
      until: ({ now }) => asleep(now).length > 1,
    },
    {
      text: (scene) => scene.says.keptList.add(called(scene, awake(scene.now))),
      offers: (scene) => [add(scene, 'Rope', awake(scene.now))],
      until: (scene) => isSeen(scene, ({ agreed }) => agreed),
    },
    {
      text: ({ now, began, says }) => says.keptList.agreed(editsSince(now, began).find(({ agreed }) => agreed)?.text ?? ''),
      offers: wake,
      until: (scene) => isSeen(scene, (edit) => scene.now.nodes.every((node) => node.state === 'up' && knowsCommitted(node, edit))),
    },
    { text: ({ says }) => says.keptList.woken },
  ],
}

/** The first phone that is not asleep. */
function awake({ nodes }: Picture): DrawnNode | null {
  return nodes.find(({ id, state }) => id !== PHAROS.node && state === 'up') ?? null
}

/** The phones that sleep and have no vote. None while the leader waits for a majority to agree on that. */
function asleep(now: Picture): readonly DrawnNode[] {
  const leader = leaderIn(now)
  if (leader === null || leader.commitIndex < leader.log.first + leader.log.cells.length - 1) return []
  return now.nodes.filter(({ id, state }) => state !== 'up' && !leader.voters.includes(id))
}

function sleep({ now, says, name }: Scene): readonly LessonButton[] {
  const next = awake(now)
  return next === null ? [] : [{ label: says.offers.pause(name(next.id)), deeds: [{ do: 'pause', node: next.id }] }]
}

function wake({ now, says, name }: Scene): readonly LessonButton[] {
  const away = now.nodes.filter(({ state }) => state !== 'up')
  const label = says.offers.resume(says.list(away.map(({ id }) => name(id))))
  return [{ label, deeds: away.map(({ id, state }) => ({ do: state === 'paused' ? 'resume' : 'open', node: id })) }]
}
