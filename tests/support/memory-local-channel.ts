/** The channel between the tabs of one browser, in memory. */
import type { LocalChannel, NearEvents } from '../../shared/mesh/types.ts'
import type { Clock } from '../../shared/host/ports.ts'

export class MemoryBrowser {
  readonly #clock: Clock
  readonly #tabs = new Map<string, NearEvents>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  open(tab: string, events: NearEvents): LocalChannel {
    this.#tabs.set(tab, events)
    return {
      call: (to) => {
        for (const other of to === null ? this.#tabs.keys() : [to]) {
          if (other !== tab) this.#tell(other, (heard) => (heard.here(tab), this.#tell(tab, (answered) => answered.here(other))))
        }
      },
      send: (to, piece) => this.#tell(to, (heard) => heard.arrived(tab, piece)),
      close: () => this.#tabs.delete(tab),
    }
  }

  #tell(tab: string, tell: (events: NearEvents) => void): void {
    this.#clock.wake(this.#clock.now() + 1, () => {
      const events = this.#tabs.get(tab)
      if (events !== undefined) tell(events)
    })
  }
}
