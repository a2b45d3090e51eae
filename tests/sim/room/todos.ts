/** The app of the format simulation: a to-do list whose commands and upgrade change more than one log entry holds. */
import type { Rules } from '../../../shared/room/command-runner.ts'
import { plain } from '../../../shared/room/draft.ts'

interface Todo {
  readonly id: number
  edits: number
  mark: string
  /** One line for each run of `upgrade`. */
  notes: string
}

export interface Todos {
  readonly todos: Todo[]
  mark: string
  notes: string
  edits: number
  /** How often each command has run, by its id. */
  readonly runs: Record<string, number>
}

const COUNT = 300
const NOTE = `${'upgraded '.repeat(20)}\n`

export const START = plain<Todos>(
  {
    todos: Array.from({ length: COUNT }, (_, id) => ({ id, edits: 0, mark: '', notes: '' })),
    mark: '',
    notes: '',
    edits: 0,
    runs: {},
  },
  'start',
)

/** Records the run, and returns a number that depends on the command. */
function count(state: Todos, id: string): number {
  state.runs[id] = (state.runs[id] ?? 0) + 1
  return Number(id.slice(1))
}

export const COMMANDS = {
  sort(state: Todos, id: string) {
    const factor = 37 * count(state, id)
    state.todos.sort((a, b) => ((a.id * factor) % 1_009) - ((b.id * factor) % 1_009))
  },
  editAndPush(state: Todos, id: string) {
    state.todos[count(state, id) % COUNT]!.edits++
    state.edits++
    state.todos.push({ id: state.todos.length, edits: 0, mark: state.mark, notes: state.notes })
  },
  markAll(state: Todos, id: string) {
    state.mark = String(count(state, id)).padStart(120, '-')
    for (const todo of state.todos) todo.mark = state.mark
  },
} satisfies Rules['commands']

export function upgrade(state: Todos): void {
  for (const part of [state, ...state.todos]) part.notes += NOTE
}

/** What is wrong with a replicated state of this app version, or null. */
export function flawOf({ todos, mark, notes, edits, runs }: Todos, version: number): string | null {
  if (notes !== NOTE.repeat(version - 1)) return `version ${version} was upgraded ${notes.length / NOTE.length} times`
  if (todos.some((todo) => todo.notes !== notes)) return 'the upgrade reached only some items'
  if (todos.some((todo) => todo.mark !== mark)) return 'markAll reached only some items'
  if (todos.length !== COUNT + edits || new Set(todos.map(({ id }) => id)).size !== todos.length) {
    return 'an item is lost or doubled'
  }
  if (todos.reduce((sum, todo) => sum + todo.edits, 0) !== edits) return 'an edit is lost or doubled'
  return Object.values(runs).some((times) => times > 1) ? 'a command ran twice' : null
}
