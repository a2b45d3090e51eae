/** Snapshot formats: the metadata, shared by messages and the journal, and a replica's state as bytes. */
import { LIMITS } from '../limits.ts'
import { checked, group, positive, uint, type Of } from './codec.ts'
import { configuration } from './entries.ts'
import { fields, decodeWith, refuse, version } from './fields.ts'
import { pack } from './msgpack.ts'
import type { Result, WireError } from './result.ts'

const SNAPSHOT_VERSION = 1

/** The configuration at the last entry that a snapshot covers, and that configuration's index. */
export const indexedConfiguration = group('snapshot.configuration.', { index: uint, configuration })

/** The last entry that a snapshot covers, and the configuration there. */
export const covered = checked(
  group('snapshot.', { index: positive, term: uint, time: uint, configuration: indexedConfiguration }),
  checkConfigurationIndex,
)
export type Covered = Of<typeof covered>

export function checkConfigurationIndex({
  index,
  configuration: at,
}: {
  readonly index: number
  readonly configuration: Of<typeof indexedConfiguration>
}): void {
  if (at.index > index) refuse('snapshot.configuration.index', `more than ${index}`)
}

/** Rejects a chunk that does not lie within its snapshot. */
export function checkChunk({
  size,
  offset,
  bytes,
}: {
  readonly size: number
  readonly offset: number
  readonly bytes: Uint8Array
}): void {
  if (offset > size) refuse('offset', `more than ${size}`)
  if (bytes.length > size - offset) refuse('bytes', `more than ${size - offset} bytes`)
}

/** Packs the snapshot value of a replica. */
export function packState(value: unknown): Uint8Array {
  const bytes = pack([SNAPSHOT_VERSION, value])
  if (bytes.length > LIMITS.snapshotBytes) throw new Error(`a snapshot of ${bytes.length} bytes`)
  return bytes
}

/** Unpacks a snapshot's value, which the replica then validates. Never throws. */
export function unpackState(bytes: Uint8Array): Result<unknown, WireError> {
  return decodeWith(bytes, LIMITS.snapshotBytes, (value) => {
    version(Array.isArray(value) ? value[0] : null, SNAPSHOT_VERSION)
    return fields(value, 'snapshot', 2)[1]
  })
}
