/** The users' actions in the quorum-loss and keeper simulations, as the commands that the page would submit. */
import { ListClient } from '../../../shared/list-client/list-client.ts'
import { pendingCommands } from '../../../shared/list-client/pending-commands.ts'
import { CONDITION_LEVEL, TAKE_LEVEL } from '../../../shared/limits.ts'
import { commandId, END, forLevel } from '../../../shared/list/commands.ts'
import type { Command, CommandId } from '../../../shared/list/commands.ts'
import { conditionOf, withoutConditions } from '../../../shared/list/conditions.ts'
import type { Item, List } from '../../../shared/list/list.ts'
import { overlay } from '../../../shared/list/optimistic.ts'
import { inverse } from '../../../shared/list/undo.ts'
import { packCommand } from '../../../shared/wire/commands.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Browsers } from './browsers.ts'

/** The undo and redo stacks of one page. */
interface UndoStacks {
  readonly undo: Command[]
  readonly redo: Command[]
}

/** Chooses a command for a page that shows the list `seen`. `text` is unique in the run. */
export type ChooseCommand = (seen: List, level: number, prng: Prng, text: string) => Command

const stacksOf = new WeakMap<SimPage, UndoStacks>()

/** Makes a random edit in this page, or undoes or redoes the last one. */
export function edit(
  browsers: Browsers,
  page: SimPage,
  prng: Prng,
  text: string,
  choose: ChooseCommand = randomCommand,
): void {
  page.deliver(() => {
    const { client } = page
    if (client === null || client.host.main === null) return
    const { level } = client.replica
    const seen = overlay(level, client.replica.agreed, pendingCommands(client)).list
    const stacks = stacksOf.get(page) ?? { undo: [], redo: [] }
    stacksOf.set(page, stacks)
    const roll = prng.below(12)
    const back = roll === 0 ? stacks.undo.pop() : roll === 1 ? stacks.redo.pop() : undefined
    const { authors } = browsers
    const wanted = back ?? authors.extended(withCondition(choose(seen, level, prng, text), seen))
    const command = forBuild(client.replica.levels.max, authors.prepare(page, forLevel(level, wanted)))
    const undo = inverse(seen, command, submit(browsers, page, client, command))
    if (undo !== null) (back !== undefined && roll === 0 ? stacks.redo : stacks.undo).push(undo)
    if (back === undefined) stacks.redo.length = 0
  })
}

export function submit(
  { truth, order, simulation }: Browsers,
  page: SimPage,
  client: NonNullable<SimPage['client']>,
  command: Command,
): CommandId {
  const { replica, proposals } = client
  const id = commandId(proposals.session, proposals.nextSeq)
  truth.given(id, command, { page: page.tab, replica })
  order.made(page, id)
  if (simulation.isTracing) simulation.trace(page.name, `gives ${id} ${JSON.stringify(command)}`)
  void client.submit(packCommand(forLevel(replica.level, { ...command, at: Math.floor(simulation.now / 60_000) })))
  return id
}

export function randomCommand(seen: List, level: number, prng: Prng, text: string): Command {
  const { items, name } = seen.view()
  const kind = prng.below(level < TAKE_LEVEL ? 24 : 28)
  if (kind === 0) return { type: 'rename', name: `${name.split(' ')[0]} ${text}` }
  const deleted = [...seen.tombstones]
  if (kind === 1 && deleted.length > 0) return { type: 'restore', id: prng.pick(deleted) }
  const item = items.length === 0 ? null : prng.pick(items)
  if (item === null || kind < 10) return { type: 'add', after: prng.pick([END, null, item?.id ?? null]), text }
  // Most edits go to the first item, so that they collide.
  return changeOf(kind < 13 ? items[0]! : item, kind, prng.pick(items), text)
}

/** As the page does, makes deleting a done item conditional on its still being done with the same text (C30). */
function withCondition(command: Command, seen: List): Command {
  const item = command.type === 'delete' ? seen.order.find(command.id)?.item : undefined
  return item?.done === true ? { ...command, if: [conditionOf(item)] } : command
}

/** Builds below level 5 have no conditions. */
function forBuild(buildLevel: number, command: Command): Command {
  return buildLevel < CONDITION_LEVEL ? withoutConditions(command) : command
}

function changeOf(item: Item, kind: number, other: Item, text: string): Command {
  const { id, revision, done, holder = null } = item
  if (kind < 15) return { type: 'edit', id, revision, was: item.text, text }
  if (kind < 18) return { type: 'check', id, done: !done }
  if (kind < 21) return { type: 'delete', id }
  if (kind < 24) return { type: 'move', id, after: other.id }
  return { type: 'take', id, taken: holder === null || kind < 26, from: holder }
}

/** Resolves a random conflict, by using the other version or keeping the current one. */
export function resolveConflict(browsers: Browsers, page: SimPage, prng: Prng): void {
  page.deliver(() => {
    const { client } = page
    if (!(client instanceof ListClient) || client.conflicts.length === 0 || client.host.main === null) return
    const conflict = prng.pick(client.conflicts)
    browsers.truth.list([conflict])
    const isUsed = prng.chance(0.5)
    for (const wanted of isUsed ? conflict.use : []) {
      const { replica } = client
      const item = wanted.type === 'edit' ? replica.agreed.order.find(wanted.id)?.item : undefined
      const newest =
        wanted.type !== 'edit' || item === undefined ? wanted : { ...wanted, revision: item.revision, was: item.text }
      submit(browsers, page, client, browsers.authors.prepare(page, newest))
    }
    void client.decide(conflict.id, isUsed)
  })
}

/** Forces a new cluster, if the page offers that. */
export function pressForceNewCluster({ simulation }: Browsers, page: SimPage): void {
  page.deliver(() => {
    if (!(page.client instanceof ListClient) || !page.client.canForceNewCluster) return
    simulation.trace(page.name, 'goes on without the others')
    void page.client.forceNewCluster()
  })
}
