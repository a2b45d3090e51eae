/** Simulated users who submit random edits from random tabs. */
import type { ListReplica } from '../list-client/list-replica.ts'
import type { Millis } from '../host/ports.ts'
import { PAST_LEVEL, TAKE_LEVEL, UNION_LEVEL } from '../limits.ts'
import { commandId, END } from '../list/commands.ts'
import type { Anchor, Command } from '../list/commands.ts'
import { packCommand } from '../wire/commands.ts'
import type { Prng } from './prng.ts'
import { History } from './client-history.ts'
import type { Oracle } from './oracle.ts'
import type { SimPage } from './page.ts'
import type { Simulation } from './simulation.ts'

export class Clients {
  readonly #simulation: Simulation
  readonly #oracle: Oracle
  readonly #prng: Prng
  /** Items whose add was acknowledged. They may have been deleted since, and a page may not show them yet. */
  readonly #items: string[] = []
  #count = 0
  readonly history = new History()
  /** Gives a command the form in which its page submits it. */
  prepare = (_page: SimPage, command: Command, _isRandom: boolean): Command => command

  constructor(simulation: Simulation, oracle: Oracle) {
    this.#simulation = simulation
    this.#oracle = oracle
    this.#prng = simulation.prng('clients')
  }

  /** The ids of all items whose add was acknowledged. */
  get items(): readonly string[] {
    return this.#items
  }

  /** Submits random commands from random pages, on average every `every` ms, until `until`. */
  startEditing(pages: () => readonly SimPage[], every: Millis, until: Millis): void {
    this.#simulation.after(this.#prng.between(0, 2 * every), () => {
      if (this.#simulation.now > until) return
      const ready = pages().filter(mayEdit)
      if (ready.length > 0) {
        const page = this.#prng.pick(ready)
        for (let k = this.#prng.chance(0.05) ? 20 : 1; k > 0; k--) this.submit(page)
      }
      this.startEditing(pages, every, until)
    })
  }

  /** Submits `given`, or a random command. */
  submit(page: SimPage, given?: Command): void {
    page.deliver(() => {
      const { client } = page
      if (client === null) return
      const { proposals, replica } = client
      const [session, seq] = [proposals.session, proposals.nextSeq]
      const command = this.prepare(page, given ?? this.#timed(replica, this.#command(replica)), given === undefined)
      const bytes = packCommand(command)
      this.history.recordCall(commandId(session, seq), command)
      this.#oracle.submitted(session, seq, bytes)
      this.#oracle.order.made(page, commandId(session, seq))
      // Half of the edits follow user activity, which wakes an idle cluster. The rest arrive unannounced, like a
      // script's.
      if (seq % 2 === 0) client.host.idle.recordActivity()
      if (this.#simulation.isTracing) this.#simulation.trace(page.name, `asks for ${session}.${seq}`)
      void client.submit(bytes).then((result) => {
        if (!page.isAlive) return
        // If the session expired, the result reflects only what the list still shows, so the operation stays open in
        // the history.
        if (!this.#oracle.isExpired(session)) this.history.recordResult(commandId(session, seq), result)
        this.#oracle.checkResult({ name: page.name, session, lastApplied: replica.lastApplied }, seq, result)
        if (result.ok && result.id === commandId(session, seq)) this.#items.push(result.id)
      })
    })
  }

  #command(replica: ListReplica): Command {
    const ids = this.#items
    const text = `text ${++this.#count}`
    const kind = ids.length === 0 ? 0 : this.#prng.below(8)
    const id = ids.length === 0 ? '' : this.#prng.pick(ids)
    const after: Anchor = this.#prng.pick([END, null, id === '' ? null : id])
    switch (kind) {
      case 1:
        return { type: 'edit', id, revision: 1, ...this.#baseText(replica, id), text }
      case 2: {
        const yes = this.#prng.chance(0.5)
        return this.#take(replica, id, yes) ?? { type: 'check', id, done: yes }
      }
      case 3:
        return { type: 'move', id, after }
      case 4:
        return { type: 'delete', id }
      case 5:
        return { type: 'restore', id }
      case 6:
        return { type: 'rename', name: text }
      default:
        return { type: 'add', after, text }
    }
  }

  /** Adds a timestamp, skewed by up to three minutes as on real devices. */
  #timed({ level }: ListReplica, command: Command): Command {
    return level < PAST_LEVEL
      ? command
      : { ...command, at: Math.floor(this.#simulation.now / 60_000) + (this.#count % 4) }
  }

  /**
   * A take command, or null. Half of them name the current holder and take over. The rest assume that the item is free.
   */
  #take({ level, agreed }: ListReplica, id: string, taken: boolean): Command | null {
    if (level < TAKE_LEVEL || this.#count % 2 === 0) return null
    return {
      type: 'take',
      id,
      taken,
      from: this.#count % 4 === 1 ? (agreed.order.find(id)?.item.holder ?? null) : null,
    }
  }

  /** Gives every second edit its base text, which enables merging with concurrent edits if the level supports it. */
  #baseText({ level, agreed }: ListReplica, id: string): { readonly was?: string } {
    const item = agreed.order.find(id)?.item
    return level < UNION_LEVEL || item === undefined || this.#count % 2 === 0 ? {} : { was: item.text }
  }
}

/**
 * A user stops editing at this many pending edits. Otherwise a minority with changing leaders would do nothing but
 * resend.
 */
const PENDING_MAX = 40

/** True if the page shows the list and accepts input. */
export function mayEdit({ isAlive, isFrozen, client }: SimPage): boolean {
  return isAlive && !isFrozen && client !== null && client.host.main !== null && client.proposals.count < PENDING_MAX
}
