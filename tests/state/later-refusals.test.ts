/** A refused text stays in sight when a later command about its item is refused too. */
import { describe, expect, test } from 'vitest'
import { OwnVersions } from '../../client/state/own-versions.ts'
import { commandId, type Command } from '../../shared/list/commands.ts'
import { guarded } from '../../shared/list/guards.ts'
import { overlay, type Pending } from '../../shared/list/optimistic.ts'
import { inverse } from '../../shared/list/undo.ts'
import { add, Copy } from '../supervisor/replicas.ts'

const TENT = 't0_first.2'
const BEN = 't0_benjamin'
const edit = (text: string): Command => ({ type: 'edit', id: TENT, revision: 1, text })

describe.each(['pending', 'refused'])('with commands that are %s', (phase) => {
  /** The texts that Ben's page shows, if Ana's command is agreed before those that he gave offline. */
  function shownAfter(anas: Command, bens: readonly (Command | 'undo')[]): readonly (string | null)[] {
    const list = new Copy()
    list.submit('t0_first', 2, add('Tent'))
    const { replica } = list
    const pending: Pending[] = []
    let undo: Command | null = null
    for (const wanted of bens) {
      const [seen, seq] = [overlay(replica.level, replica.agreed, pending).list, pending.length + 1]
      const command: Command = wanted === 'undo' ? undo! : guarded(wanted, seen)
      undo = inverse(seen, command, commandId(BEN, seq))
      pending.push({ session: BEN, seq, command })
    }
    list.submit('t0_anabella', 1, anas)
    const unapplied = new Set<string>()
    const versions = new OwnVersions({
      room: null,
      replica: () => replica,
      isUnapplied: (id) => unapplied.has(id),
      deletedBy: () => null,
      forgottenText: () => null,
    })
    for (const { seq, command } of phase === 'refused' ? pending.splice(0) : []) {
      const result = list.submit(BEN, seq, command)!
      if (result.ok) throw new Error('the command was accepted')
      versions.record({ id: commandId(BEN, seq), command, reason: result.reason })
      unapplied.add(commandId(BEN, seq))
    }
    const { refused, offers } = versions.shownIn(overlay(replica.level, replica.agreed, pending))
    return [...refused.map(({ item }) => item.text), ...[...offers.values()].map(({ text }) => text)]
  }

  test('C39: the untick of a deleted item leaves the text of its refused edit', () => {
    const untick: Command = { type: 'check', id: TENT, done: false }
    expect(shownAfter({ type: 'delete', id: TENT }, [edit('Tarp'), untick])).toEqual(['Tarp'])
  })

  test('C39: the undo of a refused delete brings back the offer of the edit before it', () => {
    expect(shownAfter(edit('Big Tent'), [edit('Tarp'), { type: 'delete', id: TENT }, 'undo'])).toEqual(['Tarp'])
  })
})
