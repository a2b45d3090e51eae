/** A union that is applied after a merging edit and its undo, which restore a text's setter but not the text. */
import { unionOf } from '../../../shared/list-client/union-plan.ts'
import { commandId, type Command } from '../../../shared/list/commands.ts'
import { inverse } from '../../../shared/list/undo.ts'
import { add, Copy } from '../../supervisor/replicas.ts'
import { EditChecker } from '../checkers/edit-checker.ts'

export const EGGS = 't0_first.2'

export const mergingEdit = (text: string): Command => ({ type: 'edit', id: EGGS, revision: 1, was: '6 eggs', text })

export const ADAS_CHANGES: readonly (readonly [string, Command])[] = [
  ['overwrites', mergingEdit('6 duck eggs')],
  ['deletes', { type: 'delete', id: EGGS }],
]

/** Ada's copy is compared. Before her union is applied, Chi may edit, and Ben's offline edit and its undo arrive. */
export function mergeUnderUndo(adas: Command, chisText: string | null) {
  const [now, checker] = [new Copy(), new EditChecker()]
  now.submit('t0_first', 2, add('6 eggs'))
  const [old, bens] = [now.clone(), now.clone()]
  const agree = (copy: Copy, session: string, seq: number, command: Command, seen = copy): void => {
    checker.given(commandId(session, seq), command, { page: session, replica: seen.replica })
    const result = copy.submit(session, seq, command)
    if (result?.ok !== true) throw new Error(`${session}.${seq} was refused`)
    checker.observe({ session, seq, index: 0, command, result }, copy.replica, true)
  }
  agree(old, 't0_adelaide', 1, adas)
  const union = unionOf(old.replica, now.replica, 0)
  if (chisText !== null) agree(now, 't0_chiamaka', 1, mergingEdit(chisText))
  agree(now, 't0_benjamin', 1, mergingEdit('12 eggs'), bens)
  agree(now, 't0_benjamin', 2, inverse(bens.replica.agreed, mergingEdit('12 eggs'), 't0_benjamin.1')!, bens)
  const before = now.texts
  now.merge(old, 't0_tab', union)
  // The reconciler compares again after every union.
  now.merge(old, 't0_again')
  const conflicts = now.replica.conflicts.snapshot().open.length
  return { before, after: now.texts, conflicts, lost: checker.lostIn(now.replica, ['benjamin', 'chiamaka']) }
}
