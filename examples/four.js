// The rules of Four in a row. four.html passes them to `openRoom`, and the list of games in index.html to `readRoom`.
import { nameOf } from './common.js'

export const [COLUMNS, ROWS, PIECES] = [7, 6, ['red', 'yellow']]
export const range = (length) => [...Array(length).keys()]
const emptyGame = () => ({ columns: range(COLUMNS).map(() => []), players: [], turn: 0, isWon: false })

/** Every possible line of four cells, as [x, y] pairs. Those that leave the board never match. */
const lineFrom = (x, y, dx, dy) => range(4).map((k) => [x + k * dx, y + k * dy])
const linesFrom = (x, y) => [lineFrom(x, y, 0, 1), ...[-1, 0, 1].map((dy) => lineFrom(x, y, 1, dy))]
const LINES = range(COLUMNS).flatMap((x) => range(ROWS).flatMap((y) => linesFrom(x, y)))
export const winningCells = (columns, piece) =>
  LINES.filter((line) => line.every(([x, y]) => columns[x]?.[y] === piece)).flat()

const isOver = ({ turn, isWon }) => isWon || turn === COLUMNS * ROWS
export const isRunning = (state) => state.turn > 0 && !isOver(state)

/** The first two people who move are the players. */
export function mayMove(state, id) {
  const player = state.players[state.turn % 2]
  return !isOver(state) && (player === undefined ? !state.players.includes(id) : player === id)
}

/** Names a board. A command may arrive days after its tap, so it says which board its user saw. */
export const boardOf = ({ round, turn }) => ({ round, turn })

function checkBoard(state, seen) {
  if (seen?.round !== state.round || seen.turn !== state.turn) {
    throw new Error('The board had already changed, so your tap did not count.')
  }
}

function resultOf({ isWon, players, turn, round }, id) {
  if (!isWon) return `Game ${round + 1} was a draw.`
  return `You ${players[turn % 2] === id ? 'won' : 'lost'} game ${round + 1}.`
}

export const four = {
  version: 3,
  // `round` counts the games in this room, because `turn` starts again with each.
  start: { ...emptyGame(), round: 0, names: {} },
  upgrade(state, from) {
    if (from < 2) state.names = {}
    if (from < 3) state.round = 0
  },
  // `people` has only those who are here, so the state remembers the names.
  onPeople(state, people) {
    for (const { id, name } of people) if (name) state.names[id] = name
  },
  commands: {
    drop(state, move, { by }) {
      // Version 2 sent only the column, and such a move may still be pending.
      const { column, seen } = typeof move === 'number' ? { column: move, seen: state } : move
      checkBoard(state, seen)
      if (isOver(state)) throw new Error('This game is over.')
      if (!mayMove(state, by)) throw new Error('It is not your turn.')
      if (state.columns[column].length === ROWS) throw new Error('This column is full.')
      const piece = state.turn % 2
      state.players[piece] = by
      state.columns[column].push(piece)
      state.isWon = winningCells(state.columns, piece).length > 0
      if (!state.isWon) state.turn++
    },
    begin(state, seen, { by }) {
      // Version 2 named no board, so its command may only clear a finished game.
      if (seen || !isOver(state)) checkBoard(state, seen)
      if (!state.players.includes(by)) throw new Error('Only a player can start a new game.')
      // The opponent may be away, and has then not seen how the game ended.
      state.results ??= {}
      if (isOver(state)) for (const id of state.players) state.results[id] = resultOf(state, id)
      Object.assign(state, emptyGame(), { round: state.round + 1 })
    },
    // A new field needs no new `version` if its absence is a valid state. Older pages can then stay in the game.
    setAddress(state, address, { by }) {
      state.addresses ??= {}
      state.addresses[by] = address
    },
    dropAddress(state, address) {
      for (const [id, one] of Object.entries(state.addresses ?? {})) if (one === address) delete state.addresses[id]
    },
  },
}

export const nameIn = ({ names }, id) => nameOf({ id, name: names[id] })

/** What the game's state means for the person with this id. It begins with their last result until they play again. */
export function statusOf(state, id) {
  const result = !state.players.includes(id) && state.results?.[id]
  return result ? `${result} ${boardStatusOf(state, id)}` : boardStatusOf(state, id)
}

function boardStatusOf(state, id) {
  const [player, color] = [state.players[state.turn % 2], PIECES[state.turn % 2]]
  if (state.isWon) return player === id ? 'You have won.' : `Four in a row for ${color}.`
  if (isOver(state)) return 'It is a draw.'
  if (!mayMove(state, id)) return `Waiting for ${color} to move.${player ? '' : ' The seat is free, so send the link.'}`
  return player === id ? 'Your turn.' : `Drop a piece to play ${color}.`
}

const EARLIER = { drop: 'Your earlier move was refused.', begin: 'Your new game did not start.' }

/** The text for `onRefused`. */
export const explainRefusal = ({ command, error }) =>
  `${EARLIER[command] ?? 'An earlier change was refused.'} ${error.message}`
