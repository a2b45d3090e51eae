/** Detects a tab of this browser that holds a node's lock but does not run, as when Safari has suspended it (K5c). */
import type { Millis, NodeId } from '../../shared/host/ports.ts'
import { nodeLock } from '../../shared/supervisor/held-locks.ts'
import { nodesInState } from '../../shared/supervisor/node-state.ts'
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'
import { splitRecords } from '../../shared/supervisor/records.ts'

const PROBE_INTERVAL: Millis = 1_000
/** A tab that is busy or still opening its node misses a probe too. */
const MISSED_PROBES = 3

type Ports = Pick<SupervisorPorts, 'clock' | 'locks' | 'registry'>

export class SilentTabDetector {
  readonly #ports: Ports
  readonly #room: string
  #probedAt: Millis = -Infinity
  #missed = 0

  constructor(ports: Ports, room: string) {
    this.#ports = ports
    this.#room = room
  }

  /** Returns whether a silent tab has one of the nodes that this tab waits for. Poll it while there are any. */
  update(awaited: readonly NodeId[] | 'any'): boolean {
    const now = this.#ports.clock.now()
    if (awaited !== 'any' && awaited.length === 0) this.#missed = 0
    else if (now - this.#probedAt >= PROBE_INTERVAL) {
      this.#probedAt = now
      void this.#probe(awaited)
        .catch(() => false)
        .then((isSilent) => (this.#missed = isSilent ? this.#missed + 1 : 0))
    }
    return this.#missed >= MISSED_PROBES
  }

  async #probe(awaited: readonly NodeId[] | 'any'): Promise<boolean> {
    const { locks, registry } = this.#ports
    if (locks === null) return false
    const nodes =
      awaited === 'any'
        ? nodesInState(['usable', 'unplaced'], splitRecords(await registry.nodes(this.#room)).nodes).map(
            ({ node }) => node,
          )
        : awaited
    const held = await locks.held()
    const answers = await Promise.all(nodes.filter((node) => held.has(nodeLock(node))).map((node) => locks.ask(node)))
    return answers.includes(false)
  }
}
