/**
 * Liveness check: can this cluster still commit? Messages in flight are lost, pending saves complete, no node starts or
 * stops, and the network is reliable from now on. Some sequence of campaigns and heartbeats must then produce a leader
 * that commits in its term. Such a sequence proves a yes, and an exhaustive search proves a no.
 */
import { isChangeInFlight, mayCampaign } from '../../shared/raft/node.ts'
import type { InFlightMessage, Move, State } from './state.ts'
import type { Moves } from './moves.ts'

/** Maximum number of consecutive campaigns. Each is either won or teaches a node a newer term or log. */
const CAMPAIGNS_MAX = 3
const MOVES_MAX = 400
const UNBOUNDED = 1_000

export function canCommit(state: State, moves: Moves): boolean {
  const calm = settle(
    { ...state, flight: [], left: { ...state.left, timeouts: UNBOUNDED, heartbeats: UNBOUNDED } },
    moves,
  )
  // An idle node needs one extra timeout: the first wakes it, and the next starts its campaign.
  const idle = calm.places.filter(({ core }) => core?.rests === true).length
  return reaches(calm, moves, CAMPAIGNS_MAX + idle)
}

/** Like `canCommit`, after restarting every stopped node from its disk. */
export function canCommitTogether(state: State, moves: Moves): boolean {
  let back = state
  for (const [at, { core }] of state.places.entries()) {
    if (core === null) back = moves.after(back, { type: 'restart', at })!
  }
  return canCommit(back, moves)
}

function reaches(state: State, moves: Moves, campaigns: number): boolean {
  if (hasCommitted(state)) return true
  if (campaigns === 0) return false
  return state.places.some(({ core }, at) => {
    if (core === null || core.role.name === 'leader' || !mayCampaign(core)) return false
    const next = moves.after(state, { type: 'timeout', at })
    return next !== null && reaches(settle(next, moves), moves, campaigns - 1)
  })
}

/** True if a leader has committed its whole log, so that its next entry would commit too. */
function hasCommitted({ places }: State): boolean {
  return places.some(({ core }) => {
    if (core?.role.name !== 'leader' || isChangeInFlight(core)) return false
    return (
      core.commitIndex === core.log.lastIndex && core.log.lastTerm === core.currentTerm && core.saves.inFlight === null
    )
  })
}

/** Delivers and saves until nothing is in flight. Then leaders probe silent members twice. */
function settle(state: State, moves: Moves): State {
  let now = drain(state, moves)
  for (let round = 0; round < 2; round++) {
    for (const [at, { core }] of now.places.entries()) {
      if (core?.role.name === 'leader') now = drain(moves.after(now, { type: 'silence', at }) ?? now, moves)
    }
  }
  return now
}

function drain(state: State, moves: Moves): State {
  let now = state
  for (let count = 0; count < MOVES_MAX; count++) {
    const move = reliableMove(now)
    if (move === null) return now
    now = moves.after(now, move) ?? now
  }
  throw new Error('messages keep flowing on a reliable network')
}

function reliableMove({ places, flight }: State): Move | null {
  const at = places.findIndex(({ save }) => save !== null)
  if (at >= 0) return { type: 'saved', at }
  const flying = flight.find((one: InFlightMessage) =>
    places.some(({ id, core }) => id === one.message.to && core !== null),
  )
  return flying === undefined ? null : { type: 'deliver', flying }
}
