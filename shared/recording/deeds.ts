/** Describes what a person did to a cluster. */
import type { NodeId } from '../raft/types.ts'
import type { Says } from './english.ts'
import type { NodeNames } from './names.ts'
import type { PracticeDeed } from './types.ts'

export function wordsForDeed(
  deed: Exclude<PracticeDeed, { do: 'add' }>,
  names: NodeNames,
  says: Says,
): { readonly nodes: readonly NodeId[]; readonly text: string } {
  const all = (nodes: readonly NodeId[]): string => says.list(nodes.map(names))
  switch (deed.do) {
    case 'cut': {
      const isLink = deed.some.length === 1 && deed.others.length === 1
      const say = isLink ? says.deeds.cutLink : says.deeds.cutNetwork
      return { nodes: [...deed.some, ...deed.others], text: say(all(deed.some), all(deed.others)) }
    }
    case 'mend':
      return { nodes: [], text: says.deeds.mend }
    case 'slow': {
      const who = names(deed.node)
      return { nodes: [deed.node], text: deed.by > 0 ? says.deeds.slow(who, deed.by) : says.deeds.quick(who) }
    }
    case 'lose':
      return { nodes: [], text: deed.share > 0 ? says.deeds.lose(Math.round(deed.share * 100)) : says.deeds.loseNone }
    case 'pause':
    case 'resume':
    case 'crash':
    case 'leave':
    case 'open':
      return { nodes: [deed.node], text: says.deeds[deed.do](names(deed.node)) }
  }
}
