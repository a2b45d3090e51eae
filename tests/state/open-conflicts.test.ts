import { expect, test } from 'vitest'
import type { Edits } from '../../client/state/edits.ts'
import { RecoveryState } from '../../client/state/recovery.ts'
import type { ListClient } from '../../shared/list-client/list-client.ts'
import { diffLists } from '../../shared/list-client/diff.ts'
import { add, Copy } from '../supervisor/replicas.ts'

// oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- a view makes no edits
const NO_EDITS = {} as Edits
const INPUT = {
  clusterView: { tabs: [] },
  missing: [],
  leaderlessSince: null,
  hasList: true,
  agreedAt: null,
  now: 0,
  wall: 0,
}

test('G9: a conflict between an edit and a deletion becomes a text conflict when the item is restored', () => {
  const [laptop, phone] = [new Copy(), new Copy()]
  for (const copy of [laptop, phone]) copy.submit('t0_ada', 1, add('milk'))
  phone.submit('t0_ben', 1, { type: 'edit', id: 't0_ada.1', revision: 1, text: 'soy milk' })
  laptop.submit('t0_chi', 1, { type: 'delete', id: 't0_ada.1' })
  const conflicts = diffLists(phone.replica, laptop.replica, 0).conflicts
  const client = { conflicts, replica: laptop.replica, canGoOn: false, isSwitching: false } as unknown as ListClient
  const shown = () =>
    new RecoveryState(client, NO_EDITS, () => 0).view({ ...INPUT, status: { leader: 'a' } } as never)?.conflicts
  expect(shown()).toMatchObject([{ is: 'gone', had: 'soy milk' }])
  laptop.submit('t0_chi', 2, { type: 'restore', id: 't0_ada.1' })
  expect(shown()).toMatchObject([{ is: 'text', had: 'soy milk' }])
  laptop.submit('t0_chi', 3, { type: 'edit', id: 't0_ada.1', revision: 1, text: 'soy milk' })
  expect(shown()).toEqual([])
})

test('G9: a conversion that lost a conflict is offered to its author', () => {
  const copy = new Copy()
  copy.submit('t0_ada', 1, add('Dairy'))
  const conflicts = [
    { id: 'one', what: 'done', use: [{ type: 'convert', id: 't0_ada.1', heading: true }], isOwn: true },
  ]
  const state = new RecoveryState({ conflicts, replica: copy.replica } as unknown as ListClient, NO_EDITS, () => 0)
  const shown = state.view({ ...INPUT, status: { leader: 'a' } } as never)?.conflicts
  expect(shown).toMatchObject([{ is: 'heading', item: 't0_ada.1', text: 'Dairy', had: true }])
})

test('G13b: the author of a losing edit gets a notice about a conflict that another tab found, until dismissing it', () => {
  const { replica } = new Copy()
  const stateOf = (isOwn: boolean): RecoveryState => {
    const conflicts = [{ id: 'name', what: 'name', use: [{ type: 'rename', name: 'Trip' }], isOwn }]
    return new RecoveryState({ conflicts, replica } as unknown as ListClient, NO_EDITS, () => 0)
  }
  const noticeOf = (state: RecoveryState) => state.view({ ...INPUT, status: { leader: 'a' } } as never)?.back
  expect(noticeOf(stateOf(false))).toBe(null)
  const ofAuthor = stateOf(true)
  expect(noticeOf(ofAuthor)).toMatchObject({ me: true })
  ofAuthor.action({ do: 'dismiss-device-back' })
  expect(noticeOf(ofAuthor)).toBe(null)
})
