/** The cluster of the full-stack simulation, whose users guard their edits and renames, and undo some. */
import type { PendingCommand } from '../../../shared/host/proposals.ts'
import { commandId, forLevel, type Command, type CommandResult } from '../../../shared/list/commands.ts'
import { inverse } from '../../../shared/list/undo.ts'
import type { RaftNode } from '../../../shared/raft/node.ts'
import { Cluster } from '../../../shared/sim/cluster.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import { Authors } from '../checkers/authors.ts'
import { optimisticListOf } from '../checkers/offer-checker.ts'

/** One in this many edits and renames gives way to an undo or a redo. Counting leaves the PRNG's draws alone. */
const UNDO_EVERY = 5

export class GuardedCluster extends Cluster {
  readonly authors = new Authors(this.simulation)
  readonly #undos = new WeakMap<SimPage, Command | null>()
  #texts = 0

  constructor(...given: ConstructorParameters<typeof Cluster>) {
    super(...given)
    this.clients.prepare = (page, command, isRandom) =>
      isRandom ? this.#prepareRandom(page, command) : this.authors.prepare(page, command)
  }

  override settled(page: SimPage, command: PendingCommand, result: CommandResult): void {
    super.settled(page, command, result)
    this.authors.handleResult(page, command, result)
  }

  override changed(page: SimPage, nodes: readonly RaftNode[]): void {
    super.changed(page, nodes)
    this.authors.check(page)
  }

  #prepareRandom(page: SimPage, wanted: Command): Command {
    if (wanted.type !== 'edit' && wanted.type !== 'rename') return this.authors.prepare(page, wanted)
    const client = page.client! // It is submitting.
    const { proposals, replica } = client
    const undo = ++this.#texts % UNDO_EVERY === 0 ? this.#undos.get(page) : null
    const command = forLevel(replica.level, this.authors.prepare(page, undo ?? this.authors.extended(wanted)))
    const id = commandId(proposals.session, proposals.nextSeq)
    this.#undos.set(page, inverse(optimisticListOf(client).list, command, id))
    return command
  }
}
