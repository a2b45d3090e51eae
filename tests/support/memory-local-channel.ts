/** An in-memory LocalChannel: the channel between the tabs of one browser. */
import type { LocalChannel, LocalChannelEvents } from '../../shared/mesh/types.ts'
import type { Clock } from '../../shared/host/ports.ts'

export class MemoryBrowser {
  readonly #clock: Clock
  readonly #tabs = new Map<string, LocalChannelEvents>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  open(tab: string, events: LocalChannelEvents): LocalChannel {
    this.#tabs.set(tab, events)
    return {
      probe: (to) => {
        for (const other of to === null ? this.#tabs.keys() : [to]) {
          if (other !== tab) {
            this.#deliver(other, (receiver) => (receiver.here(tab), this.#deliver(tab, (caller) => caller.here(other))))
          }
        }
      },
      send: (to, fragment) => this.#deliver(to, (receiver) => receiver.arrived(tab, fragment)),
      close: () => this.#tabs.delete(tab),
    }
  }

  #deliver(tab: string, notify: (events: LocalChannelEvents) => void): void {
    this.#clock.wake(this.#clock.now() + 1, () => {
      const events = this.#tabs.get(tab)
      if (events !== undefined) notify(events)
    })
  }
}
