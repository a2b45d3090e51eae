/** A list whose tabs stay in one cluster, as in older builds, and in worlds about nothing else. */
import { Life } from '../life/life.ts'
import type { LifeOptions } from '../life/options.ts'
import { listKind, type ListLife, type ListWatch } from '../open-list/list-kind.ts'

export function openLife(options: LifeOptions, changed: () => void, watch: ListWatch = {}): Promise<ListLife> {
  const content = listKind(options.replication, watch).content({ isNew: () => true, isBehind: false })
  return Life.open(options, content, changed)
}
