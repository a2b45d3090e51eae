/** The flags of the people in a recording and the colours of their tabs: as on the list's page if that is open, otherwise computed. */
import { getContext, setContext } from 'svelte'
import type { NodeId } from '../../shared/raft/types.ts'
import type { Participant } from '../../shared/trace/types.ts'
import { flagsOf, hueOfTab } from '../flags.ts'
import type { Flag, Hue, PersonId } from '../view.ts'

type Flags = (people: readonly PersonId[]) => ReadonlyMap<PersonId, Flag>

type Hues = (crew: readonly Participant[]) => ReadonlyMap<NodeId, Hue>

const FLAGS = Symbol('flags')
const HUES = Symbol('hues')
const KEEPERS = Symbol('keepers')

/** Call these while a component is created. `isKeeper`: whether a node runs on a server. */
export function flyFlags(flags: Flags, hues: Hues, isKeeper: (node: NodeId) => boolean): void {
  setContext(KEEPERS, isKeeper)
  setContext(FLAGS, flags)
  setContext(HUES, hues)
}

export function flagsHere(): Flags {
  return getContext<Flags | undefined>(FLAGS) ?? flagsOf
}

export function keepersHere(): (node: NodeId) => boolean {
  return getContext<((node: NodeId) => boolean) | undefined>(KEEPERS) ?? (() => false)
}

export function huesHere(): Hues {
  const flags = flagsHere()
  return getContext<Hues | undefined>(HUES) ?? ((crew) => huesOf(crew, flags(crew.map(({ person }) => person))))
}

/** In the order of the crew, as the numbers in their names are. */
function huesOf(crew: readonly Participant[], flags: ReadonlyMap<PersonId, Flag>): ReadonlyMap<NodeId, Hue> {
  return new Map(
    crew.map(({ node, person }) => {
      const number = crew.filter((one) => one.person === person).findIndex((one) => one.node === node) + 1
      return [node, hueOfTab(flags.get(person)!.hue, number)]
    }),
  )
}
