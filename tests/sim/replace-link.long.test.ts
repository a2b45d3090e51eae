import { expect, onTestFinished, test } from 'vitest'
import { REPLICA } from '../../shared/limits.ts'
import type { NewLink } from '../../shared/list-client/link-replacement.ts'
import { ListReplica } from '../../shared/list-client/list-replica.ts'
import type { Command } from '../../shared/list/commands.ts'
import { sessionCreatedAt } from '../../shared/replica/session-name.ts'
import type { SimMachine } from '../../shared/sim/machine.ts'
import type { BrowserTab } from '../../shared/sim/page.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { clientOf, LinkBrowsers, successorOf, textsOf } from './replacement/browsers.ts'

type Three<T> = readonly [T, T, T]

/** Three devices that vote, and have the item `milk`. */
async function threeDevices(): Promise<{ all: LinkBrowsers; tabs: Three<BrowserTab>; on: Three<SimMachine> }> {
  const all = new LinkBrowsers(3)
  onTestFinished(() => expect(all.simulation.violation).toBeNull())
  const join = (): BrowserTab => all.open(all.newMachine(), all.first)
  const tabs = [await all.createList(), join(), join()] as const
  await all.pass(4_000)
  all.add(tabs[0], 'milk')
  await all.pass(500)
  return { all, tabs, on: [all.machines[0]!, all.machines[1]!, all.machines[2]!] }
}

async function resultOf(all: LinkBrowsers, promise: Promise<NewLink>): Promise<NewLink | undefined> {
  const results: NewLink[] = []
  void promise.then((result) => results.push(result))
  await all.pass(30_000, () => results.length > 0)
  return results[0]
}

async function replace(all: LinkBrowsers, tab: BrowserTab): Promise<string> {
  const result = await resultOf(all, clientOf(tab)!.link.replace())
  if (result?.ok !== true) throw new Error(`the link was not replaced: ${JSON.stringify(result)}`)
  return result.value
}

const secretsOn = ({ storage }: SimMachine): readonly string[] =>
  [...storage.lists.values()].map(({ secret }) => secret)

async function submit(all: LinkBrowsers, tab: BrowserTab, command: Command): Promise<void> {
  void clientOf(tab)!.submit(packCommand(command))
  await all.pass(1_000)
}

test('G20: of two concurrent replacements the first wins, and a later edit stays pending until its device opens the new link', async () => {
  const { all, tabs, on } = await threeDevices()
  all.isKept = true
  const [first, second] = [clientOf(tabs[0])!.link.replace(), clientOf(tabs[1])!.link.replace()]
  await all.pass(5_000, () => clientOf(tabs[0])!.link.isReplaced)
  all.add(tabs[2], 'late')
  const results = [await resultOf(all, first), await resultOf(all, second)]
  expect(results.filter((result) => result?.ok === false)).toEqual([{ ok: false, error: 'lost' }])
  await all.pass(3_000)
  expect([textsOf(tabs[2]), clientOf(tabs[2])!.proposals.count]).toEqual([['milk'], 1])
  const secret = successorOf(tabs[0]) ?? successorOf(tabs[1])!
  const loser = on[results.findIndex((result) => result?.ok === false)]!
  for (const unused of all.parents.keys()) {
    expect(JSON.stringify([...loser.storage.nodes.values()])).not.toContain(unused)
  }
  tabs.forEach((tab, at) => all.open(on[at]!, secret, tab))
  await all.pass(6_000)
  for (const tab of tabs) expect(textsOf(tab)).toEqual(['late', 'milk'])
  expect(clientOf(tabs[2])!.link.inherited).toMatchObject([{ record: { secret: all.first }, edits: 1 }])
})

test('G21: a newcomer and a returning member learn of the replacement, and the newcomer gets no item', async () => {
  const { all, tabs, on } = await threeDevices()
  tabs[2].page!.leave()
  await replace(all, tabs[0])
  all.open(on[1], all.first, tabs[1])
  const [newcomer] = [all.open(all.newMachine(), all.first), all.open(on[2], all.first, tabs[2])]
  await all.pass(15_000)
  for (const tab of [newcomer, tabs[2]]) expect(clientOf(tab)!.link.state).toEqual({ is: 'replaced', successor: null })
  expect([textsOf(newcomer), textsOf(tabs[2])]).toEqual([[], ['milk']])
  expect(clientOf(tabs[2])!.canForceNewCluster).toBe(false)
})

test('G23: a device keeps no second list if the successor has its items among the deleted ones or in their history', async () => {
  const { all, tabs, on } = await threeDevices()
  all.add(tabs[0], 'eggs')
  await all.pass(3_000)
  tabs[2].page!.leave()
  const secret = await replace(all, tabs[0])
  all.open(on[0], secret, tabs[0])
  await all.pass(2_000)
  const [eggs, milk] = clientOf(tabs[0])!.replica.agreed.view().items
  await submit(all, tabs[0], { type: 'delete', id: eggs!.id })
  await submit(all, tabs[0], { type: 'edit', id: milk!.id, revision: milk!.revision, text: 'cream' })
  all.open(on[2], secret, tabs[2])
  await all.pass(8_000)
  expect([textsOf(tabs[2]), secretsOn(on[2])]).toEqual([['cream'], [secret]])
})

/** A state that has applied these commands of `session`, numbered from 1. */
function stateWith(session: string, commands: readonly Command[]): ListReplica {
  const state = new ListReplica(REPLICA)
  const time = sessionCreatedAt(session)
  state.apply({ index: 1, term: 1, time, body: { type: 'level', level: 6 } })
  for (const [at, command] of commands.entries()) {
    const header = { session, seq: at + 1, settled: 0 }
    state.apply({
      index: at + 2,
      term: 1,
      time,
      body: { type: 'command', command: { header, bytes: packCommand(command) } },
    })
  }
  expect(state.lastSeq(session)).toBe(commands.length)
  return state
}

const addOf = (text: string): Command => ({ type: 'add', after: null, text })

test.each<[string, readonly Command[]]>([
  ['is empty', []],
  ['has another text for an agreed item', [addOf('other')]],
  ['claims to have applied a pending edit', [addOf('milk'), { type: 'rename', name: 'Other' }]],
])('G23: a device keeps its copy as a separate list if a list that claims to continue it %s', async (_, commands) => {
  const { all, tabs, on } = await threeDevices()
  await all.pass(2_000)
  const reconnect = all.isolate(on[0])
  await all.pass(5_000)
  all.add(tabs[0], 'pending')
  await all.pass(500)
  const { session } = clientOf(tabs[0])!.proposals
  tabs[0].page!.leave()
  reconnect()
  const claimed = await all.claimSuccession(stateWith(session, commands))
  all.open(on[0], claimed, tabs[0])
  await all.pass(10_000)
  const others = secretsOn(on[0]).filter((secret) => secret !== claimed)
  expect(others).toEqual([expect.not.stringContaining(all.first)])
  all.open(on[0], others[0]!, tabs[0])
  await all.pass(3_000)
  expect(textsOf(tabs[0])).toEqual(['milk', 'pending'])
})

test('G22: a replacement is completed with all agreed edits, at whichever moment the replacing tab crashes', async () => {
  const outcomes = new Set<boolean>()
  for (let delay = 0; delay < 560; delay += 70) {
    const { all, tabs, on } = await threeDevices()
    void clientOf(tabs[1])!.link.replace()
    await all.pass(delay)
    tabs[1].page!.crash()
    await all.pass(500)
    all.open(on[1], all.first, tabs[1])
    await all.pass(delay === 0 ? 1_000 : 12_000, () => successorOf(tabs[1]) !== null)
    const secret = successorOf(tabs[1])
    outcomes.add(secret !== null)
    expect(clientOf(tabs[0])!.link.isReplaced).toBe(secret !== null)
    all.open(on[1], secret ?? all.first, tabs[1])
    await all.pass(500)
    expect(textsOf(tabs[1])).toEqual(['milk'])
  }
  expect(outcomes).toContain(true)
})

test('G23: a device that went on alone and missed two replacements brings its agreed and its pending edits along', async () => {
  const { all, tabs, on } = await threeDevices()
  const reconnect = all.isolate(on[2])
  await all.pass(20_000, () => clientOf(tabs[2])!.canForceNewCluster)
  void clientOf(tabs[2])!.forceNewCluster()
  await all.pass(1_000)
  all.add(tabs[2], 'alone')
  await all.pass(500)
  all.add(tabs[2], 'pending')
  all.open(on[0], await replace(all, tabs[0]), tabs[0])
  await all.pass(1_000)
  const newest = await replace(all, tabs[0])
  all.open(on[0], newest, tabs[0])
  reconnect()
  await all.pass(3_000)
  expect(clientOf(tabs[2])!.link.isReplaced).toBe(true)
  all.open(on[2], newest, tabs[2])
  await all.pass(8_000)
  expect(textsOf(tabs[0])).toEqual(['alone', 'milk', 'pending'])
  // The successor lacked `alone`, so the device has also kept its copy.
  expect(secretsOn(on[2]).filter((secret) => secret !== newest)).toEqual([expect.not.stringContaining(all.first)])
})

test('G24: a device continues its copy with its pending edits under its own link, and can still follow the new link', async () => {
  const { all, tabs, on } = await threeDevices()
  const reconnect = all.isolate(on[2])
  all.add(tabs[2], 'pending')
  const secret = await replace(all, tabs[0])
  all.open(on[0], secret, tabs[0])
  reconnect()
  await all.pass(3_000)
  const own = await resultOf(all, clientOf(tabs[2])!.link.continueAlone())
  all.open(on[2], own?.ok === true ? own.value : '', tabs[2])
  await all.pass(2_000)
  expect([textsOf(tabs[2]), textsOf(tabs[0]), clientOf(tabs[2])!.link.state]).toEqual([
    ['milk', 'pending'],
    ['milk'],
    { is: 'current' },
  ])
  all.open(on[2], secret, tabs[2])
  await all.pass(6_000)
  expect(textsOf(tabs[0])).toEqual(['milk', 'pending'])
})

test('G22: a device whose node is retired while it merges its old copy does not mark the new link as replaced', async () => {
  const { all, tabs, on } = await threeDevices()
  const secret = await replace(all, tabs[0])
  all.open(on[0], secret, tabs[0])
  await all.pass(3_000)
  const hasMovedNode = (): boolean =>
    [...on[1].storage.nodes.values()].some((one) => one.room === keysOf(secret).room && one.isCopied)
  all.open(on[1], secret, tabs[1])
  await all.pass(10_000, hasMovedNode)
  expect(hasMovedNode()).toBe(true)
  tabs[1].page!.crash()
  await all.pass(100)
  const { nodes } = on[1].storage
  for (const record of nodes.values()) {
    if (!record.retired) nodes.set(record.node, { ...record, retired: true, isCopied: true })
  }
  all.open(on[1], secret, tabs[1])
  await all.pass(10_000)
  for (const tab of [tabs[0], tabs[1]]) {
    expect([clientOf(tab)!.link.state, textsOf(tab)]).toEqual([{ is: 'current' }, ['milk']])
  }
})

test.each(['stays open', 'reloads offline', 'does not have the list yet'])(
  'C5d: an edit under the new link follows those that wait under the old one, if its page %s',
  async (kind) => {
    const { all, tabs, on } = await threeDevices()
    const reconnect = all.isolate(on[2])
    for (const text of ['eggs', 'jam', 'tea']) {
      all.open(on[2], all.first, tabs[2])
      await all.pass(1_000)
      all.add(tabs[2], text)
      await all.pass(500)
    }
    tabs[2].page!.leave()
    const secret = await replace(all, tabs[0])
    for (const at of [0, 1] as const) all.open(on[at], secret, tabs[at])
    await all.pass(6_000)
    reconnect()
    all.open(on[2], secret, tabs[2])
    const isEarly = kind === 'does not have the list yet'
    await all.pass(10_000, () =>
      isEarly ? clientOf(tabs[2]) !== null : clientOf(tabs[2])?.replica.link.predecessors !== undefined,
    )
    // The signal is lost before the old log is merged.
    const returns = all.isolate(on[2])
    all.add(tabs[2], 'rice')
    await all.pass(500)
    if (kind === 'reloads offline') all.open(on[2], secret, tabs[2])
    await all.pass(1_000)
    returns()
    await all.pass(15_000)
    const { items } = clientOf(tabs[0])!.replica.agreed.view()
    expect(items.map(({ text }) => text)).toEqual(['rice', 'tea', 'jam', 'eggs', 'milk'])
  },
)
