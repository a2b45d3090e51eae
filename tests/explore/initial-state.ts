/** Builds a model's initial state by playing its `before` script. The model's bounds apply only from there on. */
import { configurationOf } from '../../shared/raft/node.ts'
import type { Moves } from './moves.ts'
import { ZERO_BOUNDS } from './state.ts'
import type { Bounds, Move, State, Model } from './state.ts'

const UNBOUNDED = 1_000

/**
 * Plays the script. `settle` delivers and saves everything. `add n3 n1` has n1 promote the learner n3. The other
 * commands are `timeout n1`, `saved n1`, `crash n1`, `restart n1`, `heartbeat n1`, `tick n1`, `rest n1`,
 * `deliver n1 n2` and `drop`.
 */
export function initialState(model: Model, moves: Moves): State {
  const bounds: Bounds = { ...ZERO_BOUNDS, ...model.bounds }
  const unbounded: Bounds = {
    timeouts: UNBOUNDED,
    heartbeats: UNBOUNDED,
    proposals: bounds.proposals,
    crashes: UNBOUNDED,
    leaves: UNBOUNDED,
    changes: UNBOUNDED,
    ticks: UNBOUNDED,
    copies: UNBOUNDED,
    transfers: UNBOUNDED,
    hints: UNBOUNDED,
    rests: UNBOUNDED,
  }
  let state: State = { ...moves.first(), left: unbounded }
  for (const line of model.before ?? []) state = playLine(line, state, moves)
  return { ...state, left: bounds }
}

function playLine(line: string, state: State, moves: Moves): State {
  const [verb = '', one = '', other = ''] = line.split(' ')
  const at = Number(one.slice(1)) - 1
  switch (verb) {
    case 'settle':
      return settled(state, moves)
    case 'drop':
      return { ...state, flight: [] }
    case 'deliver': {
      const chosen = state.flight.filter(
        ({ message }) => message.from === one && (other === '' || message.to === other),
      )
      return chosen.reduce((now, flying) => applyMove({ type: 'deliver', flying }, now, moves), state)
    }
    case 'add': {
      const leader = Number(other.slice(1)) - 1
      const { voters, learners } = configurationOf(state.places[leader]!.core!)
      const [added, rest] = [learners.filter(({ node }) => node === one), learners.filter(({ node }) => node !== one)]
      return applyMove(
        { type: 'change', at: leader, configuration: { voters: [...voters, ...added], learners: rest } },
        state,
        moves,
      )
    }
    case 'timeout':
    case 'saved':
    case 'crash':
    case 'restart':
    case 'heartbeat':
    case 'tick':
    case 'rest':
      return applyMove({ type: verb, at }, state, moves)
    default:
      throw new Error(`unknown script command "${line}"`)
  }
}

function settled(state: State, moves: Moves): State {
  let now = state
  for (;;) {
    const saving = now.places.findIndex(({ save }) => save !== null)
    const flying = now.flight.find(({ message }) =>
      now.places.some(({ id, core }) => id === message.to && core !== null),
    )
    if (saving >= 0) now = applyMove({ type: 'saved', at: saving }, now, moves)
    else if (flying !== undefined) now = applyMove({ type: 'deliver', flying }, now, moves)
    else return now
  }
}

function applyMove(move: Move, state: State, moves: Moves): State {
  const after = moves.after(state, move)
  if (after === null) throw new Error(`this move changes nothing: ${JSON.stringify(move)}`)
  return after
}
