/** Connects a page's `KeepRequests` to the simulated servers, in place of its signaling client. */
import type { MachineId, NodeId } from '../../../shared/host/ports.ts'
import { decideOn } from '../../../shared/keeper/decision.ts'
import { KeepRequests, type RememberedStop } from '../../../shared/keeper/keep-requests.ts'
import type { ListClient } from '../../../shared/list-client/list-client.ts'
import { configurationOf } from '../../../shared/raft/node.ts'
import { membersOf } from '../../../shared/raft/quorum.ts'
import type { KeepFailure, KeepRequest, KeepStatus } from '../../../shared/signaling.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import type { SimKeeper } from './keeper.ts'

interface Servers {
  readonly simulation: Simulation
  readonly keepers: readonly SimKeeper[]
  readonly serverIds: ReadonlySet<MachineId>
  reaches(from: number, to: number): boolean
}

export class KeepClient {
  keepStatus: KeepStatus = {}
  readonly #deployment: Servers
  readonly #page: SimPage
  readonly #client: ListClient
  readonly #requests: KeepRequests
  #server: SimKeeper | null = null

  constructor(deployment: Servers, page: SimPage, client: ListClient) {
    this.#deployment = deployment
    this.#page = page
    this.#client = client
    const { clock, storage } = page
    const stop = {
      get value(): RememberedStop | null {
        return storage.stop
      },
      set value(value) {
        storage.stop = value
      },
    }
    this.#requests = new KeepRequests({
      clock,
      client,
      server: this,
      // These servers report no encrypted log.
      holder: { afterHandover: (stop) => stop() },
      secret: '',
      stop,
      lostKeepers: storage.lostKeepers,
    })
  }

  /** The user presses Stop if the server keeps the list, and otherwise Keep. With `isKeepOnly`, never Stop. */
  press(isKeepOnly: boolean): void {
    this.#page.deliver(() => {
      const { keeps } = this.keepStatus
      if (this.#server === null || (keeps === true && isKeepOnly)) return
      const { routes } = this.#client.host
      this.#deployment.simulation.trace(this.#page.name, keeps === true ? 'presses Stop' : 'presses Keep')
      const nodes = this.#keeperNodes()
      void (keeps === true
        ? this.#stop(nodes)
        : this.#requests.keep(nodes.filter((node) => routes.tabOf(node) === null)))
    })
  }

  keep(request: KeepRequest): Promise<KeepFailure | null> {
    const { simulation } = this.#deployment
    const server = this.#server
    return new Promise((resolve) => {
      const answer = (refusal: KeepFailure | null): void => this.#page.answer(() => resolve(refusal))
      const handle = (): void => {
        if (server?.isRunning !== true) return answer('no-reply')
        if (!server.isReady) return void simulation.after(50, handle)
        const decision = decideOn(request, server.decision, this.#page.clock.wall())
        if (decision !== null) server.apply(decision)
        this.tick()
        answerWhenDone()
      }
      const answerWhenDone = (): void => {
        if (server!.isReady) answer(null)
        else if (server!.isRunning) simulation.after(50, answerWhenDone)
        else answer('no-reply')
      }
      simulation.after(10, handle)
    })
  }

  /** Connects to a reachable server if necessary, and passes its Keep or Stop decision to the page. */
  tick(): void {
    const page = this.#page
    const before = this.#server
    const reachable = this.#deployment.keepers.filter(
      ({ isRunning, machine }) => isRunning && this.#deployment.reaches(page.machine, machine.index),
    )
    const server = reachable.find((one) => one === before) ?? reachable[page.machine % reachable.length] ?? null
    if (page.isFrozen || !page.isAlive) return
    this.#server = server
    if (server === null || (server === before && server.decision?.at === this.keepStatus.decidedAt)) return
    this.keepStatus = { keeps: server.keeps, ...(server.decision !== null && { decidedAt: server.decision.at }) }
    page.deliver(() => this.#requests.update())
  }

  /** If the page asks, the user stops anyway. */
  async #stop(nodes: readonly NodeId[]): Promise<void> {
    if ((await this.#requests.stop(nodes)) === 'not-current') await this.#requests.stop(nodes, { isConfirmed: true })
  }

  #keeperNodes(): readonly NodeId[] {
    const { main } = this.#client.host
    const members = main === null ? [] : membersOf(configurationOf(main))
    return members.filter(({ machine }) => this.#deployment.serverIds.has(machine)).map(({ node }) => node)
  }
}
