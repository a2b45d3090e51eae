/** Mirrors Keep and Stop over postgres-transaction.ts: each step is a compare-and-set of the row's revision. */
import type { Millis } from '../../../shared/host/ports.ts'
import { decideOn } from '../../../shared/keeper/decision.ts'
import type { DecisionRequest } from '../../../shared/keeper/encrypted/protocol.ts'
import { STOP_WITHIN } from '../../../shared/keeper/headless-member.ts'
import type { Answer } from '../../../shared/signaling.ts'
import type { ServerOwner } from '../encrypted/server.ts'
import type { Result, Row } from './database.ts'
import type { ServerProcess } from './process.ts'

const POLL_RELEASE_EVERY: Millis = 50

interface DecisionPorts {
  /** Reads the row through the server's cache. */
  readonly refresh: () => Promise<Row>
  readonly closeLog: (timeout: Millis) => Promise<void>
}

export class SimDecisions {
  readonly #owner: ServerOwner
  readonly #process: ServerProcess
  readonly #ports: DecisionPorts
  #last: Promise<unknown> = Promise.resolve()

  constructor(owner: ServerOwner, process: ServerProcess, ports: DecisionPorts) {
    this.#owner = owner
    this.#process = process
    this.#ports = ports
  }

  decide(request: DecisionRequest): Promise<Answer<object>> {
    return this.#inTurn(() => this.#decide(request)).catch(() => ({ ok: false, refusal: 'not-stored' }))
  }

  /** Finishes an interrupted Stop. */
  sweep(): void {
    this.#inTurn(async () => this.#finishStop(await this.#ports.refresh())).catch(() => {})
  }

  #inTurn<T>(task: () => Promise<T>): Promise<T> {
    const result = this.#last.then(task)
    this.#last = result.catch(() => {})
    return result
  }

  async #decide(request: DecisionRequest): Promise<Answer<object>> {
    const base = await this.#ports.refresh()
    const known = base.disk.decision
    const isKept = known?.on === true
    // A room's Keep overrules no decision (K51d).
    if (request.type === 'keep' && request.isRoom === true && known !== null) {
      return isKept ? { ok: true } : { ok: false, refusal: 'no-keeper' }
    }
    if (request.type === 'keep' && this.#owner.isFull === true) return { ok: false, refusal: 'too-many-lists' }
    const decision = decideOn({ ...request, on: request.type === 'keep' }, known, this.#process.now())
    if (decision === null || (known === null && !decision.on)) return { ok: true }
    if (decision.on) await this.#finishStop(base)
    const stored = await this.#process.query({
      where: isUnchanged(base),
      set: ({ disk, isStopPending }) => ({
        revision: {},
        isStopPending: !decision.on && (isKept || isStopPending),
        disk: request.type === 'keep' && !isKept ? { decision, records: [request.checkpoint] } : { ...disk, decision },
      }),
    })
    if (stored === null) return this.#decide(request)
    this.#owner.simulation.trace('database', `has stored a ${request.type}`)
    if ((await this.#ports.refresh()).isStopPending) await this.#finishStop(stored.row)
    return { ok: true }
  }

  async #finishStop(base: Row): Promise<void> {
    if (!base.isStopPending) return
    const [process, where] = [this.#process, isUnchanged(base)]
    await this.#ports.closeLog(STOP_WITHIN)
    const end = process.now() + STOP_WITHIN
    const isHeld = (current: Result): boolean => where(current) && current.row.hold !== null
    while (process.now() < end && (await process.query({ where: isHeld })) !== null) {
      await process.sleep(POLL_RELEASE_EVERY)
    }
    await process.query({ where, set: () => ({ hold: null }) })
    await process.query({
      where,
      set: ({ disk }) => ({ disk: { ...disk, records: [] }, unfinished: [], isStopPending: false }),
      around: (commit) => this.#owner.erase(commit),
    })
    await this.#ports.refresh()
  }
}

const isUnchanged =
  ({ revision }: Row) =>
  ({ row }: Result): boolean =>
    row.revision === revision
