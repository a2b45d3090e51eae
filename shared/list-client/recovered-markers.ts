/**
 * A list whose link was replaced by 0.4.0 does not contain that link's marker, and only the old secret yields it. A
 * browser that has both secrets stores the marker with the new list, and publishes it from there.
 */
import { PREDECESSORS_MAX, type Predecessor } from '../list/replacement.ts'
import type { Registry } from '../supervisor/ports.ts'
import { putFact, splitRecords, type LinkFacts } from '../supervisor/records.ts'
import { createMarker, type LinkMarker } from '../wire/link-marker.ts'
import { predecessorProof } from '../wire/link-proofs.ts'
import { markersIn } from './successor.ts'

export const storedMarkers = ({ markers }: LinkFacts): readonly LinkMarker[] => markers?.split(' ') ?? []

/** Never rejects, because a full disk must not keep a page from following to the new link. */
export async function storeMarkers(registry: Registry, room: string, markers: readonly LinkMarker[]): Promise<void> {
  if (markers.length === 0) return
  try {
    const stored = storedMarkers(splitRecords(await registry.nodes(room)).link)
    const all = [...new Set([...stored, ...markers])]
    if (all.length > stored.length) await putFact(registry, room, 'markers', all.slice(-PREDECESSORS_MAX).join(' '))
  } catch {
    // The next visit to the old link tries again.
  }
}

/** The markers that `predecessors` lacks, for the earlier links that this browser still has. */
export async function recoverMarkers(
  registry: Registry,
  predecessors: readonly Predecessor[] = [],
): Promise<readonly LinkMarker[]> {
  const markers = markersIn(predecessors)
  const unmarked = predecessors.filter(([, proof]) => !markers.some((marker) => marker.endsWith(proof)))
  if (unmarked.length === 0) return []
  return (await registry.lists()).flatMap(({ secret }) =>
    unmarked.flatMap(([successor, proof]) =>
      predecessorProof(secret, successor) === proof ? createMarker(secret, successor) : [],
    ),
  )
}
