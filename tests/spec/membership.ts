/**
 * Actions for membership changes (dissertation 4.1, 4.2 and the 2015 correction), leadership transfer (3.10) and
 * farewells (L4 to L10, L14).
 */
import { action } from './action.ts'
import { FOLLOWING } from './elections.ts'
import { configurationOf, inForce, isMajority, isSameEntry, membersOf, termAt } from './state.ts'
import type { Configuration, Entry, Farewell, Id, Server } from './state.ts'

interface Change {
  /** The index of the configuration that the change replaces. */
  readonly at: number
  readonly entry: Entry & { readonly configuration: Configuration }
}

export const changeConfiguration = action<Change>(
  'ChangeConfiguration',
  {
    'it leads': ({ server }) => server.role === 'leader',
    'the entry is of its own term': ({ server }, { entry }) => entry.term === server.currentTerm,
    'it replaces the configuration that is in force': ({ server }, { at }) => inForce(server.log).index === at,
    'no other change is in flight': ({ server }, { entry: { configuration } }) =>
      inForce(server.log).index <= server.commitIndex || isSafeEarlyRemoval(server, configuration),
    'it committed an entry of its own term before': ({ server }) =>
      termAt(server.log, server.commitIndex) === server.currentTerm,
    'the lead is not being handed over': ({ server }) => server.handingTo === null,
    'one voter at most is added or removed': ({ server }, { entry: { configuration } }) =>
      difference(configurationOf(server).voters, configuration.voters).length <= 1,
    'who is added was a learner, and may vote': ({ server }, { entry: { configuration } }) => {
      const before = configurationOf(server)
      const added = configuration.voters.filter((voter) => !before.voters.includes(voter))
      return added.every((voter) => before.learners.includes(voter) && !configuration.guests.includes(voter))
    },
    'somebody votes': (_, { entry: { configuration } }) => configuration.voters.length > 0,
  },
  ({ server }, { entry }) => {
    const members = membersOf(entry.configuration)
    const known = [...membersOf(configurationOf(server)), ...server.departing]
    const departing = new Set(known.filter((member) => member !== server.id && !members.includes(member)))
    return { log: [...server.log, entry], departing }
  },
)

/**
 * M13: true if the change removes another voter, and the leader is in every majority of all configurations that could
 * be in effect.
 */
function isSafeEarlyRemoval(server: Server, { voters }: Configuration): boolean {
  return (
    voters.includes(server.id) && voters.length < configurationOf(server).voters.length && isInEveryMajority(server)
  )
}

function isInEveryMajority(server: Server): boolean {
  const committed = inForce(server.log, server.commitIndex + 1).configuration
  const since = server.log.slice(server.commitIndex).flatMap(({ configuration }) => configuration ?? [])
  const isNeeded = ({ voters: some }: Configuration): boolean => some.includes(server.id) && some.length <= 2
  return [committed, ...since].every(isNeeded)
}

export const stepDown = action<null>(
  'StepDown',
  {
    'it leads': ({ server }) => server.role === 'leader',
    'a committed configuration does not have it as a voter': ({ server }) => isRemovedForGood(server),
  },
  () => FOLLOWING,
)

/**
 * Check-quorum (dissertation 6.2). The specification has no time, so any leader that needs other voters may step down.
 */
export const loseQuorum = action<null>(
  'LoseQuorum',
  {
    'it leads': ({ server }) => server.role === 'leader',
    'alone it is no majority': ({ server }) => !isMajority(configurationOf(server), (voter) => voter === server.id),
  },
  () => FOLLOWING,
)

export function isRemovedForGood(server: Server): boolean {
  const { index, configuration } = inForce(server.log)
  return index <= server.commitIndex && !configuration.voters.includes(server.id)
}

export const handOver = action<{ readonly to: Id }>(
  'HandOver',
  {
    'it leads': ({ server }) => server.role === 'leader',
    'to another voter': ({ server }, { to }) => to !== server.id && configurationOf(server).voters.includes(to),
  },
  (_, { to }) => ({ handingTo: to }),
)

export const timeoutNow = action<{ readonly to: Id; readonly term: number }>('TimeoutNow', {
  'it leads the term it speaks for': ({ server }, { term }) => server.role === 'leader' && server.currentTerm === term,
  'it hands over to this voter': ({ server }, { to }) =>
    server.handingTo === to && configurationOf(server).voters.includes(to),
  'the target has everything': ({ server }, { to }) => (server.matchIndex.get(to) ?? 0) === server.log.length,
})

/** L4: all farewells of a tab together. `removal` is the new configuration, if the leader adds one. */
interface Leaving {
  readonly said: readonly Farewell[]
  readonly nodes: readonly Id[]
  readonly removal: Entry | null
}

export const farewell = action<Leaving>(
  'Farewell',
  {
    'in its own term, by one of those that leave': ({ server }, { said, nodes }) =>
      said.every((message) => message.term === server.currentTerm) && nodes.includes(server.id),
    'to members that stay': ({ server }, { said, nodes }) =>
      said.every(({ to }) => !nodes.includes(to) && membersOf(configurationOf(server)).includes(to)),
    'a leader alone names successors, voters that stay': ({ server }, { said, nodes }) =>
      said.every(({ successors }) =>
        successors.every(
          (id) => server.role === 'leader' && !nodes.includes(id) && configurationOf(server).voters.includes(id),
        ),
      ),
    'it adds its removal only as a leader that committed in its term': ({ server }, { removal }) =>
      removal === null || (server.role === 'leader' && termAt(server.log, server.commitIndex) === server.currentTerm),
    'it adds its removal only with no change in flight, or as one of two voters on its disk': (
      { server },
      { removal },
    ) =>
      removal === null ||
      inForce(server.log).index <= server.commitIndex ||
      (isInEveryMajority(server) && configurationOf(server.disk).voters.length === 2),
    'it removes itself and nobody else, and somebody else votes': ({ server }, { removal }) => {
      if (removal === null) return true
      const next = removal.configuration?.voters ?? []
      const before = configurationOf(server).voters
      return (
        next.length > 0 &&
        !next.includes(server.id) &&
        difference(before, next).length <= 1 &&
        removal.term === server.currentTerm
      )
    },
    'those that hear of its removal are a majority without it, but not with it': ({ server }, { said, removal }) => {
      if (removal === null) return true
      const getsRemoval = (id: Id): boolean =>
        said.some(({ to, append }) => to === id && isSameEntry(append?.entries.at(-1), removal))
      return isMajority(removal.configuration!, getsRemoval) && !isMajority(configurationOf(server), getsRemoval)
    },
  },
  () => ({ runs: false }),
)

/** L5: a node that learns that the leader is leaving forgets it. */
export const handleFarewell = action<Farewell>(
  'HearFarewell',
  {
    'it follows, and the leader is among those that leave': ({ server }, { nodes }) =>
      server.role === 'follower' && server.leader !== null && nodes.includes(server.leader),
    'the term is not over': ({ server }, { term }) => term >= server.currentTerm,
  },
  () => ({ leader: null }),
)

function difference(one: readonly Id[], other: readonly Id[]): readonly Id[] {
  return [...one.filter((id) => !other.includes(id)), ...other.filter((id) => !one.includes(id))]
}
