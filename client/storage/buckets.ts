/** Storage Buckets, one for each node, in browsers that support them. */
import type { NodeId } from '../../shared/host/ports.ts'

/**
 * The part of https://wicg.github.io/storage-buckets that is used here. TypeScript's DOM library does not have it yet.
 */
export interface Buckets {
  open(
    name: string,
    options?: { readonly durability?: 'strict'; readonly persisted?: boolean },
  ): Promise<{ readonly indexedDB: IDBFactory; persist(): Promise<boolean> }>
  keys(): Promise<readonly string[]>
  delete(name: string): Promise<void>
}

export const nodeStorageName = (node: NodeId): string => `flotilla-node-${node}`

/**
 * When a bucket's IDBFactory is garbage collected, Chromium (seen in 156) silently stops serving the connections that
 * it opened: their requests and transactions never end. So the page retains all factories, one small object per
 * opening.
 */
const retainedFactories: IDBFactory[] = []

export function factoryOf({ indexedDB }: { readonly indexedDB: IDBFactory }): IDBFactory {
  retainedFactories.push(indexedDB)
  return indexedDB
}

export function bucketsOf(navigator: Navigator | undefined): Buckets | null {
  return (navigator as { readonly storageBuckets?: Buckets } | undefined)?.storageBuckets ?? null
}
