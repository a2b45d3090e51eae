/** Ben merges his copy from a replaced link, in which Eve and Cleo have edited too. All copies come from snapshots. */
import { expect, test } from 'vitest'
import { LIMITS, SESSIONS } from '../../shared/limits.ts'
import { OwnEdits } from '../../shared/list-client/own-edits.ts'
import { shownTo } from '../../shared/list-client/shown-conflicts.ts'
import { unionOf } from '../../shared/list-client/union-plan.ts'
import { withheldChanges } from '../../shared/list-client/withheld-changes.ts'
import { commandId, END, type Command, type CommandResult } from '../../shared/list/commands.ts'
import { inverse } from '../../shared/list/undo.ts'
import { sessionName } from '../../shared/replica/session-name.ts'
import { add, Copy } from '../supervisor/replicas.ts'
import fc from '../support/fast-check.ts'
import { modelSteps, perform, SECTION_KINDS, type ModelStep } from './two-states.ts'

const [ANN, BEN, CLEO, EVE] = ['ann-0000', 'ben-0000', 'cleo-000', 'eve-0000']
const [MILK, EGGS] = [commandId(ANN, 1), commandId(ANN, 2)]

function submit(copy: Copy, person: string, command: Command): CommandResult {
  return copy.submit(person, copy.replica.lastSeq(person) + 1, command)!
}

function play(copy: Copy, steps: readonly ModelStep[], people: readonly string[]): void {
  const undos = new Map<string, Command | null>()
  const { agreed } = copy.replica
  const run = (person: string, command: Command): CommandResult => {
    undos.set(person, inverse(agreed, command, commandId(person, copy.replica.lastSeq(person) + 1)))
    return submit(copy, person, command)
  }
  for (const step of steps) {
    perform({ agreed, do: run, undo: (person) => run(person, undos.get(person) ?? { type: 'skip' }) }, step, people)
  }
}

function fork(steps: readonly ModelStep[] = []): { old: Copy; now: Copy } {
  const old = new Copy()
  for (const text of ['milk', 'eggs']) submit(old, ANN, add(text, END))
  play(old, steps, [ANN])
  const now = old.clone()
  now.replica.reopen([['successor', 'proof']])
  return { old, now }
}

/**
 * Compares and merges until nothing is missing, as the reconciler does. Without `person`, everybody's edits are merged.
 */
function merge(old: Copy, now: Copy, person?: string): void {
  const { replica } = old.clone()
  for (let round = 0; round < 4; round++) {
    const copy = person === undefined ? replica : new OwnEdits(replica, now.replica, person).state()
    const plan = unionOf(copy, now.replica, 0, false, person ?? BEN)
    if (plan.commands.length === 0) return
    now.merge(old, sessionName(now.replica.time, `union-${now.replica.lastApplied}`), plan)
  }
  throw new Error('the merge does not end')
}

function question(old: Copy, now: Copy): readonly string[] {
  return withheldChanges(old.clone().replica, now.replica, BEN).map(({ text, events }) => {
    return `${text}: ${events.map(({ did, by }) => `${by?.split('-')[0] ?? 'somebody'} ${did}`).join(', ')}`
  })
}

/** The name and the items, without their order. */
function contentsOf({ replica: { agreed } }: Copy): readonly string[] {
  const items = agreed.view().items.map(({ id, text, done, heading }) => [id, text, done, heading].join())
  return [agreed.name, ...items.toSorted()]
}

test.each<[string, Command]>([
  ['spam: eve added', add('spam')],
  ['spam: eve edited', { type: 'edit', id: MILK, revision: 1, text: 'spam' }],
  ['milk: eve finished', { type: 'check', id: MILK, done: true }],
  ['milk: eve deleted', { type: 'delete', id: MILK }],
  ['milk: eve moved', { type: 'move', id: MILK, after: EGGS }],
  ['milk: eve took', { type: 'take', id: MILK, taken: true, from: null }],
  ['milk: eve edited', { type: 'convert', id: MILK, heading: true }],
  ['Spam: eve renamed', { type: 'rename', name: 'Spam' }],
  ['Camping: eve cleared', { type: 'clear' }],
])(
  'G25: a change that came through a union is listed as "%s", and takes effect only once accepted',
  (listed, command) => {
    const { old, now } = fork()
    const [ofEve, before] = [old.clone(), now.replica.agreed.view()]
    submit(ofEve, EVE, command)
    old.merge(ofEve, `${BEN}-union`)
    merge(old, now, BEN)
    expect([now.replica.agreed.view(), now.replica.agreed.clearedBy, question(old, now)]).toEqual([
      before,
      null,
      [listed],
    ])
    merge(old, now)
    expect([now.replica.agreed.view(), question(old, now)]).toEqual([old.replica.agreed.view(), []])
  },
)

test('G25: the user’s item, text and tick arrive although another person overwrote them', () => {
  const { old, now } = fork()
  submit(old, BEN, add('door code'))
  submit(old, BEN, { type: 'edit', id: MILK, revision: 1, text: 'cream' })
  submit(old, BEN, { type: 'check', id: EGGS, done: true })
  for (const id of [commandId(BEN, 1), MILK]) submit(old, EVE, { type: 'edit', id, revision: 1, text: 'spam' })
  submit(old, EVE, { type: 'delete', id: commandId(BEN, 1) })
  submit(old, EVE, { type: 'check', id: EGGS, done: false })
  merge(old, now, BEN)
  expect(now.texts).toEqual(['door code', 'cream', 'eggs✓'])
})

/** Eve deletes the milk in two clusters, after Ben has ticked it in one. Their union repeats the deletion under his id. */
function deletedTwiceByEve(): { old: Copy; now: Copy } {
  const { old, now } = fork()
  const other = old.clone()
  submit(other, BEN, { type: 'check', id: MILK, done: true })
  submit(other, `${EVE}-phone`, { type: 'delete', id: MILK })
  submit(old, EVE, { type: 'delete', id: MILK })
  old.merge(other, `${BEN}-union`)
  return { old, now }
}

test('G25a: another person’s deletion needs consent although a union has merged the user’s tick into the deleted item', () => {
  const { old, now } = deletedTwiceByEve()
  merge(old, now, BEN)
  expect([now.texts, question(old, now)]).toEqual([['milk✓', 'eggs'], ['milk: eve deleted']])
  merge(old, now)
  expect([now.texts, question(old, now)]).toEqual([['eggs'], []])
})

test('G25a: a deletion that a union repeated under the user’s id is not merged after another person has restored the item', () => {
  const { old, now } = deletedTwiceByEve()
  submit(old, EVE, { type: 'restore', id: MILK })
  merge(old, now, BEN)
  expect(now.texts).toEqual(['milk✓', 'eggs'])
})

test('G25a: another person’s text needs consent although a union has merged the user’s deletion of the item', () => {
  const { old, now } = fork()
  submit(old, EVE, { type: 'edit', id: MILK, revision: 1, text: 'spam' })
  const other = old.clone()
  submit(other, BEN, { type: 'delete', id: MILK })
  old.merge(other, `${BEN}-union`)
  submit(old, BEN, { type: 'restore', id: MILK })
  merge(old, now, BEN)
  expect([now.texts, question(old, now)]).toEqual([['milk', 'eggs'], ['spam: eve edited']])
  merge(old, now)
  expect([now.texts, question(old, now)]).toEqual([['spam', 'eggs'], []])
})

test('G25: the user’s tick of another person’s item follows when that person brings the item', () => {
  const { old, now } = fork()
  submit(old, CLEO, add('tea'))
  submit(old, BEN, { type: 'check', id: commandId(CLEO, 1), done: true })
  merge(old, now, BEN)
  expect(question(old, now)).toEqual(['tea: cleo added, ben finished'])
  merge(old, now, CLEO)
  expect([now.texts, now.replica.conflicts.open, question(old, now)]).toEqual([['tea✓', 'milk', 'eggs'], [], []])
})

const TEA = commandId(CLEO, 1)
const editTea = (text: string, revision = 1): Command => ({ type: 'edit', id: TEA, revision, text })

/** Ben's edits are merged before Cleo brings her item. Her copy has his commands `seen`, but none of `missed`. */
function teaArrivesLate(
  seen: readonly Command[],
  ...missed: readonly (readonly [string, Command])[]
): { old: Copy; now: Copy } {
  const { old, now } = fork()
  submit(old, CLEO, add('tea'))
  for (const command of seen) submit(old, BEN, command)
  const ofCleo = old.clone()
  for (const [person, command] of missed) submit(old, person, command)
  merge(old, now, BEN)
  merge(ofCleo, now, CLEO)
  return { old, now }
}

function offeredToBen({ replica: { conflicts, agreed } }: Copy): readonly Command[] {
  return shownTo({ person: BEN, present: new Set([ANN, CLEO]) }, conflicts.open, agreed).flatMap(({ use }) => use)
}

test.each<Command>([
  editTea('green tea'),
  { type: 'check', id: TEA, done: true },
  { type: 'delete', id: TEA },
  { type: 'move', id: TEA, after: EGGS },
  { type: 'take', id: TEA, taken: true, from: null },
  { type: 'convert', id: TEA, heading: true },
])('G25: the user’s $type takes effect after the item has come from a copy that lacks it', (command) => {
  const { old, now } = teaArrivesLate([], [BEN, command])
  merge(old, now, BEN)
  expect([now.replica.agreed.view(), now.replica.conflicts.open]).toEqual([old.replica.agreed.view(), []])
})

test('G25: the user’s text of a late item arrives although another person overwrote it', () => {
  const { old, now } = teaArrivesLate([], [BEN, editTea('green tea')], [EVE, editTea('spam', 2)])
  merge(old, now, BEN)
  expect(now.texts).toEqual(['green tea', 'milk', 'eggs'])
})

test.each<Command>([editTea('coffee'), { type: 'delete', id: TEA }])(
  'G25: the user’s text of a late item conflicts with a concurrent $type',
  (command) => {
    const { old, now } = teaArrivesLate([], [BEN, editTea('green tea')])
    submit(now, ANN, command)
    merge(old, now, BEN)
    expect(offeredToBen(now)).toContainEqual(expect.objectContaining({ text: 'green tea' }))
  },
)

test.each<[Command, Command]>([
  [editTea('mint tea', 2), editTea('green tea')],
  [
    { type: 'check', id: TEA, done: false },
    { type: 'check', id: TEA, done: true },
  ],
  [
    { type: 'restore', id: TEA },
    { type: 'delete', id: TEA },
  ],
])(
  'G25: the user’s last $type takes effect after the item has come with an earlier change of theirs',
  (last, earlier) => {
    const { old, now } = teaArrivesLate([earlier], [BEN, last])
    merge(old, now, BEN)
    expect([now.texts, now.replica.conflicts.open]).toEqual([old.texts, []])
  },
)

test('G25: changes that followed a late item are not repeated after somebody has overwritten them', () => {
  const { old, now } = teaArrivesLate([editTea('green tea')], [BEN, { type: 'check', id: TEA, done: true }])
  merge(old, now, BEN)
  submit(now, ANN, editTea('coffee', 2))
  submit(now, ANN, { type: 'check', id: TEA, done: false })
  merge(old, now, BEN)
  expect([now.texts, now.replica.conflicts.open]).toEqual([['coffee', 'milk', 'eggs'], []])
})

test('G25: merging the user’s edits expires nobody else’s session, and the user’s expired commands count as applied', () => {
  const { old, now } = fork()
  submit(old, BEN, add('door code'))
  for (const text of ['one', 'two', 'three']) {
    submit(old, CLEO, add(text))
    old.pass(SESSIONS.idle * 0.6)
  }
  merge(old, now, BEN)
  merge(old, now, CLEO)
  expect([contentsOf(now), now.replica.conflicts.open]).toEqual([contentsOf(old), []])
  expect([old.replica.isExpired(BEN), now.replica.lastSeq(BEN)]).toEqual([true, 1])
})

test('G25: a deletion whose tombstone was evicted is withheld too', () => {
  const { old, now } = fork()
  submit(old, EVE, { type: 'delete', id: MILK })
  for (let count = 0; count < LIMITS.tombstones; count++) {
    submit(old, BEN, add('note'))
    submit(old, BEN, { type: 'delete', id: commandId(BEN, old.replica.lastSeq(BEN)) })
  }
  merge(old, now, BEN)
  expect([now.texts, question(old, now)]).toEqual([['milk', 'eggs'], ['milk: somebody deleted']])
})

/** Eve edits an item until the history has lost its first text. Returns its revision. */
function rewriteUntilEvicted(copy: Copy, id: string): number {
  const edits = Math.ceil(LIMITS.pastText / LIMITS.itemText) + 2
  for (let revision = 1; revision <= edits; revision++) {
    submit(copy, EVE, { type: 'edit', id, revision, text: `spam ${revision}`.padEnd(LIMITS.itemText, '.') })
  }
  return edits + 1
}

test.each([
  ['without times', {}],
  ['with times', { at: 1 }],
])('G25d: the user’s item is withheld whole once another person’s edits %s have evicted its first text', (_, time) => {
  const { old, now } = fork()
  submit(old, BEN, { ...add('door code'), ...time })
  rewriteUntilEvicted(old, commandId(BEN, 1))
  merge(old, now, BEN)
  expect(now.texts).toEqual(['milk', 'eggs'])
  expect(question(old, now)).toEqual([expect.stringMatching(/: ben added, eve edited$/)])
  merge(old, now)
  expect(offeredToBen(now)).toMatchObject([{ type: 'add', text: old.texts[0] }])
})

test('G25d: another person’s text does not enter the history of the user’s item in place of its evicted first text', () => {
  const { old, now } = fork()
  const id = commandId(BEN, 1)
  submit(old, BEN, add('door code'))
  submit(old, BEN, { type: 'edit', id, revision: rewriteUntilEvicted(old, id), text: 'gate code' })
  merge(old, now, BEN)
  expect(now.texts).toEqual(['gate code', 'milk', 'eggs'])
  expect(now.replica.agreed.past!.of(id).filter(({ was }) => was?.startsWith('spam'))).toEqual([])
})

test('G25d: an item that the user deleted and another person restored is withheld once the history has evicted both', () => {
  const { old, now } = fork()
  const id = commandId(BEN, 1)
  submit(old, BEN, add('door code'))
  submit(old, BEN, { type: 'delete', id })
  submit(old, EVE, { type: 'restore', id })
  for (let count = 0; count < LIMITS.historyEvents; count++) {
    submit(old, EVE, { type: 'check', id: MILK, done: count % 2 === 0 })
  }
  merge(old, now, BEN)
  expect([now.texts, question(old, now)]).toEqual([['milk', 'eggs'], ['door code: ben added, eve restored']])
})

test('G25: an item of a session that has expired in the copy is still asked about after the user’s own edits are merged', () => {
  const { old, now } = fork()
  submit(old, EVE, add('spam'))
  for (const text of ['one', 'two', 'three']) {
    submit(old, BEN, add(text))
    old.pass(SESSIONS.idle * 0.6)
  }
  expect(old.replica.isExpired(EVE)).toBe(true)
  merge(old, now, BEN)
  expect([question(old, now), now.replica.conflicts.open]).toEqual([['spam: eve added'], []])
})

const steps = modelSteps(12, SECTION_KINDS)
const RUNS = { numRuns: 100 }

test('G25: whatever other people did, merging the user’s one new row changes nothing else, and logs none of their texts', async () => {
  const property = fc.property(steps, steps, steps, fc.boolean(), (before, there, here, isHeading) => {
    const { old, now } = fork(before)
    play(old, there, [EVE, CLEO])
    submit(old, BEN, { type: 'add', after: null, text: 'own', ...(isHeading && { heading: true }) })
    play(now, here, [ANN])
    const expected = now.replica.agreed.view()
    merge(old, now, BEN)
    const { name, items } = now.replica.agreed.view()
    const others = items.filter(({ text }) => text !== 'own')
    // A new heading takes along the items that its author saw below it.
    const arranged = (all: typeof items): unknown => (isHeading ? new Set(all) : all)
    expect([name, arranged(others), items.length]).toEqual([expected.name, arranged(expected.items), others.length + 1])
    expect(Buffer.from(now.replica.snapshot()!).includes(`${EVE}.`)).toBe(false)
    expect(now.replica.conflicts.open).toEqual([])
  })
  await fc.assert(property, RUNS)
})

test('G25: the list has the contents of the copy once the user accepts, or at once if there is nothing to ask', async () => {
  const property = fc.property(steps, steps, (before, there) => {
    const { old, now } = fork(before)
    play(old, there, [BEN, EVE, CLEO])
    const isAsked = question(old, now).length > 0
    merge(old, now, BEN)
    if (isAsked && question(old, now).length > 0) merge(old, now)
    expect(contentsOf(now)).toEqual(contentsOf(old))
  })
  await fc.assert(property, RUNS)
})

test('G25: if all people bring their own edits, the list has each value of the copy, or a conflict', async () => {
  const property = fc.property(steps, steps, (before, there) => {
    const { old, now } = fork(before)
    play(old, there, [BEN, EVE, CLEO])
    for (const person of [BEN, EVE, CLEO]) merge(old, now, person)
    if (now.replica.conflicts.isEmpty) expect(contentsOf(now)).toEqual(contentsOf(old))
  })
  await fc.assert(property, RUNS)
})

test('G25: if another person brings an earlier copy between two merges of the user’s, the list has each value, or a conflict', async () => {
  const property = fc.property(steps, steps, (together, alone) => {
    const { old, now } = fork()
    submit(old, CLEO, add('tea'))
    play(old, together, [BEN, CLEO])
    const ofCleo = old.clone()
    play(old, alone, [BEN])
    merge(old, now, BEN)
    merge(ofCleo, now, CLEO)
    merge(old, now, BEN)
    if (now.replica.conflicts.isEmpty) expect(contentsOf(now)).toEqual(contentsOf(old))
  })
  await fc.assert(property, RUNS)
})
