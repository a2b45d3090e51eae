/** A format for fuzzing: valid samples, how they are damaged, and the allowed results. */
import { pack, unpack } from '../../shared/wire/msgpack.ts'
import type { Result } from '../../shared/wire/result.ts'
import { distort, mutate, type Prng } from './prng.ts'
import { same } from './rounds.ts'

export interface Fuzzed<T> {
  readonly name: string
  readonly seed: number
  /** The share of the million inputs. */
  readonly share: number
  readonly good: readonly Uint8Array[]
  readonly decode: (bytes: Uint8Array) => Result<T, { readonly type: string }>
  readonly encode: (value: T) => Uint8Array
  /** Where the packed value begins, for bytes with a header and one value. */
  readonly head: number | null
  /** Repairs damaged bytes so far that they are not refused by the first check. */
  readonly dress?: (bytes: Uint8Array) => Uint8Array
  /** Refusals that must occur at least once for this format. */
  readonly refusals: readonly string[]
}

/** Damaged bytes, different each time. */
export function damaged<T>({ good, head, dress = (bytes) => bytes }: Fuzzed<T>): (prng: Prng) => Uint8Array {
  const values = head === null ? [] : good.map((sample) => valueOf(sample.subarray(head)))
  return (prng) => {
    const at = prng.below(good.length)
    const sample = good[at]!
    const kind = prng.below(8)
    if (kind === 0) return dress(prng.bytes(prng.below(64)))
    if (kind === 1) return dress(sample.slice(0, prng.below(sample.length)))
    if (kind < 5 || head === null) return dress(mutate(sample, prng.pick(good), prng))
    const packed = pack(distort(values[at], prng))
    const bytes = new Uint8Array(head + packed.length)
    bytes.set(sample.subarray(0, head))
    bytes.set(packed, head)
    return dress(bytes)
  }
}

/** The type of the refusal, or that it was accepted. */
export function outcomeOf<T>({ decode, encode }: Fuzzed<T>, bytes: Uint8Array): string {
  const result = decode(bytes)
  if (!result.ok) return result.error.type
  const again = decode(encode(result.value))
  if (!again.ok || !same(again.value, result.value)) throw new Error('what was accepted is not the same again')
  return 'accepted'
}

function valueOf(bytes: Uint8Array): unknown {
  const value = unpack(bytes, 1024 * 1024)
  if (!value.ok) throw new Error('a good sample is not one packed value')
  return value.value
}
