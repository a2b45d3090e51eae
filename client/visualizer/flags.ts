/**
 * Svelte context for participants' flags and tab colours. They match the list's page if that is open, and are computed
 * otherwise.
 */
import { getContext, setContext } from 'svelte'
import type { NodeId } from '../../shared/raft/types.ts'
import type { Participant } from '../../shared/trace/types.ts'
import { flagsOf, hueOfTab } from '../flags.ts'
import type { Flag, Hue, PersonId } from '../view.ts'

type Flags = (people: readonly PersonId[]) => ReadonlyMap<PersonId, Flag>

type Hues = (participants: readonly Participant[]) => ReadonlyMap<NodeId, Hue>

const FLAGS = Symbol('flags')
const HUES = Symbol('hues')
const KEEPERS = Symbol('keepers')

/**
 * Sets the context, so it must be called during component initialization. `isKeeper`: whether a node runs on a server.
 */
export function setAppearanceContext(flags: Flags, hues: Hues, isKeeper: (node: NodeId) => boolean): void {
  setContext(KEEPERS, isKeeper)
  setContext(FLAGS, flags)
  setContext(HUES, hues)
}

export function getFlagsContext(): Flags {
  return getContext<Flags | undefined>(FLAGS) ?? flagsOf
}

export function getKeepersContext(): (node: NodeId) => boolean {
  return getContext<((node: NodeId) => boolean) | undefined>(KEEPERS) ?? (() => false)
}

export function getHuesContext(): Hues {
  const flags = getFlagsContext()
  return (
    getContext<Hues | undefined>(HUES) ??
    ((participants) => huesOf(participants, flags(participants.map(({ person }) => person))))
  )
}

/** Assigns hues in participant order, which is also how a person's tabs are numbered. */
function huesOf(participants: readonly Participant[], flags: ReadonlyMap<PersonId, Flag>): ReadonlyMap<NodeId, Hue> {
  return new Map(
    participants.map(({ node, person }) => {
      const number = participants.filter((one) => one.person === person).findIndex((one) => one.node === node) + 1
      return [node, hueOfTab(flags.get(person)!.hue, number)]
    }),
  )
}
