/** Each browser's cached copy of the encrypted log, with the faults of its storage. */
import type { LogCache, LogPart } from '../../../shared/keeper/encrypted/log-cache.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'

type Parts = readonly LogPart[]
/** `history` has every state of every cache. Null makes the load hang. */
type CacheFault = (parts: Parts, prng: Prng, history: readonly Parts[]) => Parts | null

const FAULTS: Readonly<Record<string, CacheFault>> = {
  lost: () => [],
  'missing part': (parts, prng) => parts.toSpliced(prng.below(parts.length), 1),
  truncated: (parts, prng) => withPart(parts, prng, (bytes, at) => bytes.slice(0, at)),
  'flipped bit': (parts, prng) => withPart(parts, prng, (bytes, at) => bytes.with(at, bytes[at]! ^ 1)),
  stale: (_, prng, history) => prng.pick(history),
  hanging: () => null,
}

export class SimLogCaches {
  /** The share of loads that meet a fault. */
  faultRate = 0.2
  readonly #simulation: Simulation
  readonly #prng: Prng
  readonly #stored = new WeakMap<SimPage['storage'], Parts>()
  readonly #history: Parts[] = []

  constructor(simulation: Simulation) {
    this.#simulation = simulation
    this.#prng = simulation.prng('log caches')
  }

  of(page: SimPage): LogCache {
    const { storage, clock } = page
    return {
      load: () =>
        new Promise((resolve) => {
          const parts = this.#load(page)
          if (parts !== null) clock.wake(clock.now() + this.#prng.between(1, 10), () => resolve(parts))
        }),
      write: (part) => {
        if (!page.isAlive) return
        const parts = [...(this.#stored.get(storage) ?? []).filter(({ offset }) => offset < part.offset), part]
        this.#stored.set(storage, parts)
        this.#history.push(parts)
      },
    }
  }

  #load({ storage, name }: SimPage): Parts | null {
    const parts = this.#stored.get(storage) ?? []
    if (parts.length === 0 || !this.#prng.chance(this.faultRate)) return parts
    const [fault, inject] = this.#prng.pick(Object.entries(FAULTS))
    this.#simulation.trace(name, `FAULT log cache: ${fault}`)
    const damaged = inject(parts, this.#prng, this.#history)
    this.#stored.set(storage, damaged ?? parts)
    return damaged
  }
}

/** Changes one part at a random position. */
function withPart(parts: Parts, prng: Prng, change: (bytes: Uint8Array, at: number) => Uint8Array): Parts {
  const k = prng.below(parts.length)
  const { offset, bytes } = parts[k]!
  return bytes.length === 0 ? parts : parts.with(k, { offset, bytes: change(bytes, prng.below(bytes.length)) })
}
