/** The moves that lead to the beginning of an exploration. The limits count from there on. */
import { configurationOf } from '../../shared/raft/node.ts'
import type { Moves } from './moves.ts'
import { NOTHING } from './state.ts'
import type { Bounds, Move, State, Model } from './state.ts'

const PLENTY = 1_000

/**
 * `settle` delivers and saves everything. Others: `timeout n1`, `saved n1`, `crash n1`, `restart n1`, `heartbeat n1`, `tick n1`, `rest n1`,
 * `deliver n1 n2`, `drop`. `add n3 n1`: n1 makes the learner n3 a voter.
 */
export function begin(model: Model, moves: Moves): State {
  const bounds: Bounds = { ...NOTHING, ...model.bounds }
  const plenty: Bounds = {
    timeouts: PLENTY,
    heartbeats: PLENTY,
    proposals: bounds.proposals,
    crashes: PLENTY,
    leaves: PLENTY,
    changes: PLENTY,
    ticks: PLENTY,
    copies: PLENTY,
    transfers: PLENTY,
    hints: PLENTY,
    rests: PLENTY,
  }
  let state: State = { ...moves.first(), left: plenty }
  for (const line of model.before ?? []) state = told(line, state, moves)
  return { ...state, left: bounds }
}

function told(line: string, state: State, moves: Moves): State {
  const [verb = '', one = '', other = ''] = line.split(' ')
  const at = Number(one.slice(1)) - 1
  switch (verb) {
    case 'settle':
      return settled(state, moves)
    case 'drop':
      return { ...state, flight: [] }
    case 'deliver': {
      const chosen = state.flight.filter(({ message }) => message.from === one && (other === '' || message.to === other))
      return chosen.reduce((now, flying) => made({ type: 'deliver', flying }, now, moves), state)
    }
    case 'add': {
      const leader = Number(other.slice(1)) - 1
      const { voters, learners } = configurationOf(state.places[leader]!.core!)
      const [added, rest] = [learners.filter(({ node }) => node === one), learners.filter(({ node }) => node !== one)]
      return made({ type: 'change', at: leader, configuration: { voters: [...voters, ...added], learners: rest } }, state, moves)
    }
    case 'timeout':
    case 'saved':
    case 'crash':
    case 'restart':
    case 'heartbeat':
    case 'tick':
    case 'rest':
      return made({ type: verb, at }, state, moves)
    default:
      throw new Error(`no story knows "${line}"`)
  }
}

function settled(state: State, moves: Moves): State {
  let now = state
  for (;;) {
    const saving = now.places.findIndex(({ save }) => save !== null)
    const flying = now.flight.find(({ message }) => now.places.some(({ id, core }) => id === message.to && core !== null))
    if (saving >= 0) now = made({ type: 'saved', at: saving }, now, moves)
    else if (flying !== undefined) now = made({ type: 'deliver', flying }, now, moves)
    else return now
  }
}

function made(move: Move, state: State, moves: Moves): State {
  const after = moves.after(state, move)
  if (after === null) throw new Error(`this move changes nothing: ${JSON.stringify(move)}`)
  return after
}
