/**
 * Gallery states for recovery: Ana is alone, forces a new cluster without Ben's phone, and sees its changes merged when
 * it returns.
 */
import type {
  ShownConflict,
  RecoveryView,
  ClusterView,
  Item,
  ListScreen,
  Notice,
  ItemStatus,
} from '../../../client/view.ts'
import { ANA, BEN, tab } from './people.ts'
import { AGREED, items, list } from './screens.ts'

const TEXTS = [
  'Tomatoes, the small ones',
  '+Sourdough',
  'Oat milk × 2',
  'Basil in a pot',
  '+Eggs',
  'Dark chocolate',
  'Flowers for Eva',
]
const DAY_MS = 86_400_000

const TOGETHER: RecoveryView = { copy: null, offer: null, isUnderWay: false, conflicts: [], back: null }

const market = (statuses: { readonly [text: string]: ItemStatus } = {}): readonly Item[] =>
  TEXTS.map((line, i) => {
    const text = line.replace(/^\+/, '')
    return { id: `m.${i}`, text, revision: 1, done: line.startsWith('+'), status: statuses[text] ?? AGREED }
  })

const pendingFor = (days: number): ItemStatus => ({
  is: 'pending',
  since: Date.now() - days * DAY_MS,
  storedIn: 1,
  needed: 2,
  of: 2,
})
const waiting = (days: number) => market({ 'Oat milk × 2': pendingFor(days), 'Dark chocolate': pendingFor(days) })
const here = (items: readonly Item[]) => ({ at: 'here', name: 'Saturday market', items }) as const

/** Ben's phone is not connected. */
function apart(days: number): ClusterView {
  const lost = tab('b3f9q', BEN, {
    device: 'phone',
    reach: 'lost',
    lastHere: Date.now() - days * DAY_MS,
    term: null,
    log: null,
  })
  return { tabs: [tab('a3f9q', ANA, { me: true }), lost], inTouch: 1, leader: null, sending: 2, health: 'no-majority' }
}

/** The phone was last connected `days` ago. */
function apartFor(days: number, isDue = false): RecoveryView {
  const missing = apart(days).tabs.slice(1)
  return { ...TOGETHER, copy: { asOf: Date.now() - days * DAY_MS, waitsFor: missing }, offer: { missing, isDue } }
}

function alone(days: number, isDue = false, panel = false): ListScreen {
  const waits: Notice = { is: 'no-majority', missing: 1, kept: 2, whom: apart(days).tabs.slice(1) }
  return list(
    { list: here(waiting(days)), clusterView: apart(days), recovery: apartFor(days, isDue), notices: [waits] },
    panel,
  )
}

/** Ben's phone has returned and its changes are merged. Shows Ben's tab if `isOwn`, otherwise Ana's. */
function back(isOwn: boolean, conflicts: readonly ShownConflict[] = []): ListScreen {
  const added = ['Candles', 'Matches'].map((text, i): Item => ({
    id: `b.${i}`,
    text,
    revision: 1,
    done: false,
    status: AGREED,
  }))
  const [anas, bens] = [
    tab('a3f9q', ANA, { role: 'leader', mine: !isOwn }),
    tab('b3f9q', BEN, { device: 'phone', mine: isOwn }),
  ]
  const tabs = isOwn ? [{ ...bens, me: true }, anas] : [{ ...anas, me: true }, bens]
  return list({
    me: isOwn ? BEN : ANA,
    list: here([...market().map((item, i) => (i === 0 ? { ...item, done: true } : item)), ...added]),
    clusterView: { tabs, inTouch: 2, leader: 'a3f9q', sending: 0, health: 'healthy' },
    recovery: { ...TOGETHER, back: { who: BEN, me: isOwn, changes: 3 }, conflicts },
  })
}

const OAT_MILK: ShownConflict = { id: '1', is: 'text', item: 'm.2', had: 'Oat milk, barista' }

/** The list a day later, with changes that Ben made meanwhile. */
function later(): ListScreen {
  const added = ['Rope, 20 m', 'Lantern', 'Marshmallows'].map((text, i): Item => ({
    id: `b.${i}`,
    text,
    revision: 1,
    done: false,
    status: AGREED,
  }))
  const all = [...items().slice(0, 3), added[0]!, ...items().slice(3), ...added.slice(1)]
  const did = [
    ...added.map(({ id }) => ['added', id] as const),
    ['finished', 's1.7'] as const,
    ['finished', 's1.11'] as const,
  ]
  const activity = did.map(([did, item], i) => ({ number: i + 1, by: BEN, did, item, what: '' }))
  return list({ list: { at: 'here', name: 'Island weekend', items: all }, activity })
}

export const RECOVERY_SCREENS = {
  back: later,
  alone: () => alone(1),
  who: () => alone(1, false, true),
  'go-on': () => alone(4, true),
  'device-back': () => back(false),
  met: () => back(true, [OAT_MILK]),
  /** One conflict of every kind. */
  conflicts: () =>
    back(true, [
      OAT_MILK,
      { id: '2', is: 'done', item: 'm.3', text: 'Basil in a pot', had: true },
      { id: '3', is: 'place', item: 'm.3', text: 'Basil in a pot' },
      { id: '4', is: 'deleted', item: 'm.5', text: 'Dark chocolate' },
      { id: '5', is: 'gone', had: 'Lemons, two' },
      { id: '6', is: 'name', had: 'Market' },
    ]),
} as const
