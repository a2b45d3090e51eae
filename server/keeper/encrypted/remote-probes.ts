/**
 * Asks the server of a log's holder to probe it (K62). This only spares a live holder: any message may be lost, and
 * safety rests on the store's fence.
 */
import type { Clock, Millis, TabId } from '../../../shared/host/ports.ts'
import type { LogMessage } from '../../signaling/virtual-peers.ts'

interface RemoteProbesPorts {
  readonly clock: Pick<Clock, 'now' | 'wake'>
  /** To all other servers. */
  readonly send: (message: LogMessage) => void
  /** Probes a holder on this server, and resolves to whether it stays. Null if it is not here. */
  readonly probe: (id: string, holder: TabId, isHidden: boolean) => Promise<boolean> | null
}

/** The holder's server answers by then, even if its probe takes longer (K41). */
const ANSWER_WITHIN: Millis = 1_100
/** A server that has not answered by then counts as gone. */
const SERVER_TIMEOUT: Millis = 1_500
const RECHECK_EVERY: Millis = 100

export class RemoteProbes {
  readonly #ports: RemoteProbesPorts
  /** By log. A server has at most one applicant for each. */
  readonly #waiting = new Map<string, { readonly holder: TabId; readonly resolve: (stays: boolean) => void }>()

  constructor(ports: RemoteProbesPorts) {
    this.#ports = ports
  }

  /**
   * Resolves to whether the holder stays. `isHidden` concerns the tab that wants the log. `isStillHeld` reads the store,
   * because the holder may release the log before its server gets the message.
   */
  async ask(id: string, holder: TabId, isHidden: boolean, isStillHeld: () => Promise<boolean>): Promise<boolean> {
    const { clock, send } = this.#ports
    const end = clock.now() + SERVER_TIMEOUT
    const answer = new Promise<boolean>((resolve) => this.#waiting.set(id, { holder, resolve }))
    send({ is: 'log-wanted', room: id, holder, isHidden })
    try {
      do {
        const stays = await this.#within(RECHECK_EVERY, answer)
        if (stays !== null) return stays
      } while (clock.now() < end && (await isStillHeld()))
      return false
    } finally {
      this.#waiting.delete(id)
    }
  }

  async handle(message: LogMessage): Promise<void> {
    const { room, holder } = message
    if (message.is === 'log-answer') {
      const waiting = this.#waiting.get(room)
      return waiting?.holder === holder ? waiting.resolve(message.stays) : undefined
    }
    const probing = this.#ports.probe(room, holder, message.isHidden)
    if (probing === null) return
    this.#ports.send({ is: 'log-answer', room, holder, stays: (await this.#within(ANSWER_WITHIN, probing)) ?? true })
  }

  /** Resolves to null after the timeout. */
  #within<T>(timeout: Millis, result: Promise<T>): Promise<T | null> {
    const { clock } = this.#ports
    return new Promise((resolve) => {
      const cancel = clock.wake(clock.now() + timeout, () => resolve(null))
      void result.then(resolve).then(cancel)
    })
  }
}
