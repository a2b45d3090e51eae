/** Describes a format for fuzzing: valid samples, how to damage them, and the expected errors. */
import { pack, unpack } from '../../shared/wire/msgpack.ts'
import type { Result } from '../../shared/wire/result.ts'
import { distort, mutate, type Prng } from './prng.ts'
import { same } from './rounds.ts'

export interface Fuzzed<T> {
  readonly name: string
  readonly seed: number
  /** This format's share of `INPUTS`. */
  readonly share: number
  readonly good: readonly Uint8Array[]
  readonly decode: (bytes: Uint8Array) => Result<T, { readonly type: string }>
  readonly encode: (value: T) => Uint8Array
  /** The offset of the packed value, for formats with a header and one value. Otherwise null. */
  readonly head: number | null
  /** Fixes up damaged bytes so that they pass the first check, such as a checksum. */
  readonly fixUp?: (bytes: Uint8Array) => Uint8Array
  /** Error types that must each occur at least once for this format. */
  readonly refusals: readonly string[]
}

/** Returns a generator of randomly damaged samples. */
export function damaged<T>({ good, head, fixUp = (bytes) => bytes }: Fuzzed<T>): (prng: Prng) => Uint8Array {
  const values = head === null ? [] : good.map((sample) => valueOf(sample.subarray(head)))
  return (prng) => {
    const at = prng.below(good.length)
    const sample = good[at]!
    const kind = prng.below(8)
    if (kind === 0) return fixUp(prng.bytes(prng.below(64)))
    if (kind === 1) return fixUp(sample.slice(0, prng.below(sample.length)))
    if (kind < 5 || head === null) return fixUp(mutate(sample, prng.pick(good), prng))
    const packed = pack(distort(values[at], prng))
    const bytes = new Uint8Array(head + packed.length)
    bytes.set(sample.subarray(0, head))
    bytes.set(packed, head)
    return fixUp(bytes)
  }
}

/**
 * Decodes the bytes and returns the error type or 'accepted'. Throws if an accepted value does not survive a round
 * trip.
 */
export function outcomeOf<T>({ decode, encode }: Fuzzed<T>, bytes: Uint8Array): string {
  const result = decode(bytes)
  if (!result.ok) return result.error.type
  const again = decode(encode(result.value))
  if (!again.ok || !same(again.value, result.value)) throw new Error('an accepted value changed in a round trip')
  return 'accepted'
}

function valueOf(bytes: Uint8Array): unknown {
  const value = unpack(bytes, 1024 * 1024)
  if (!value.ok) throw new Error('a good sample is not one packed value')
  return value.value
}
