/** The result of `flotilla.read`: the agreed list at one moment. */
import type { Host } from '../host/host.ts'
import type { Item } from '../list/list.ts'
import type { Index } from '../raft/types.ts'
import type { ListReplica } from './list-replica.ts'

/** `local`: as this tab knows it. `linearizable`: with everything that was agreed anywhere before the call. */
export type Consistency = 'linearizable' | 'local'

export interface ListRead {
  readonly ok: true
  readonly name: string
  readonly items: readonly Item[]
  /** The index of the last log entry in it. */
  readonly index: Index
}

/** A linearizable read waits through elections and partitions until the page closes. */
export function readList({ host, replica }: { readonly host: Host; readonly replica: ListReplica }, by: Consistency): Promise<ListRead> {
  const look = (): ListRead => {
    const { name, items } = replica.agreed.view()
    return { ok: true, name, items, index: replica.lastApplied }
  }
  if (by === 'local') return Promise.resolve(look())
  const seen = host.reads.linearizable(look)
  // Reads that are asked at the same time share one question.
  void Promise.resolve().then(() => host.propose())
  return seen
}
