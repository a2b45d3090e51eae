/**
 * Creates the golden log of a new level: `node tests/list/make-golden.ts 2`. Never overwrites one: the meaning of an
 * old level is fixed, and a changed hash shows a bug in the change.
 */
import { writeFileSync } from 'node:fs'
import fc from '../support/fast-check.ts'
import { inverse } from '../../shared/list/undo.ts'
import type { Command } from '../../shared/list/commands.ts'
import { conditionOf } from '../../shared/list/conditions.ts'
import { List } from '../../shared/list/list.ts'
import { sortCommand } from '../../shared/list/sort.ts'
import { SESSIONS as SESSION_LIMITS } from '../../shared/limits.ts'
import { sessionName } from '../../shared/replica/session-name.ts'
import { anyLevel6Command, anyPlainCommand, SESSIONS } from './arbitrary.ts'
import { BOTH_STAY, LATER_STANDS } from './text-merge-cases.ts'
import { hash } from './golden.ts'
import type { Golden, Row } from './golden.ts'

const HASH_EVERY = 40

const level = Number(process.argv[2])
if (!Number.isSafeInteger(level) || level < 1) throw new Error('usage: make-golden.ts <level>')

const rows = [
  ...handwrittenRows(),
  ...(level >= 3 ? [...unionRows(), ...mergeRows()] : []),
  ...(level >= 5 ? [...conditionRows(), ...conflictRows()] : []),
  ...(level >= 6 ? await sectionRows() : []),
  ...(level >= 7 ? addressRows() : []),
  ...(await randomRows()),
  ...limitRows(),
  ...(level >= 2 ? expiryRows() : []),
]
const counts = [...rows.keys()].map((at) => at + 1).filter((count) => count % HASH_EVERY === 0 || count === rows.length)
const golden: Golden = { level, hashes: hash(level, rows, counts), rows }
const lines = (all: readonly unknown[]) => all.map((one) => `    ${JSON.stringify(one)}`).join(',\n')
const text = `{\n  "level": ${level},\n  "hashes": [\n${lines(golden.hashes)}\n  ],\n  "rows": [\n${lines(rows)}\n  ]\n}\n`
writeFileSync(new URL(`golden-level-${level}.json`, import.meta.url), text, { flag: 'wx' })

/**
 * Handwritten cases that random commands would miss: levels, the first entries, unusual texts, invalid commands,
 * duplicates and gaps.
 */
function handwrittenRows(): readonly Row[] {
  return [
    ['noop'],
    ['level', level],
    ['kai', 1, 0, { type: 'rename', name: 'Sommerfest 🛶' }],
    ['kai', 2, 0, { type: 'add', after: null, text: 'e\u0301 is not \u00e9, ﬁ is not fi, İ is not i' }],
    ['kai', 3, 1, { type: 'add', after: 'kai.2', text: '👩‍👩‍👧‍👦'.repeat(180) }],
    ['kai', 4, 3, { type: 'add', after: 'kai.2', text: 'שלום عليكم \u202e \u0000 \ufeff \uffff' }],
    ['kai', 5, 3, { type: 'add', after: 'kai.2', text: '\ud800' }],
    ['kai', 6, 3, { type: 'add', after: 'kai.2', text: 'x'.repeat(2_001) }],
    ['kai', 4, 3, { type: 'add', after: 'kai.2', text: 'a repeat' }],
    ['kai', 1, 3, { type: 'rename', name: 'a settled repeat' }],
    ['kai', 9, 3, { type: 'rename', name: 'a gap' }],
    ['kai', 7, 6, { type: 'edit', id: 'kai.2', revision: 0, text: '' }],
    ['kai', 8, 6, ['no', 'command']],
    ['kai', 9, 6, { type: 'skip' }],
    ['level', 0],
    ['kai', 9, 8, { type: 'add', after: null, text: 'came too late' }],
    ['kai', 10, 8, { type: 'rename', name: 'n'.repeat(201) }],
  ]
}

/** From level 3 on: unions in one part and in two, valid and refused, and repeated. */
function unionRows(): readonly Row[] {
  const time = 1_700_000_000_000
  const union = (at: number, more: boolean, sessions: readonly unknown[], commands: readonly unknown[]) => ({
    type: 'union',
    at,
    more,
    time,
    sessions,
    forgottenAt: null,
    commands,
  })
  const back = { from: 'kai.2', to: 'kai.2' }
  const ticked = ['bob.2', { type: 'check', id: 'kai.2', done: true, back }]
  const moved = ['bob.3', { type: 'move', id: 'kai.4', after: 'bob.1', back: { from: 'kai.4', to: 'bob.3' } }]
  const first = union(
    0,
    true,
    [['bob', 3, 3, time, []]],
    [['bob.1', { type: 'add', after: null, text: 'of the other list' }]],
  )
  const second = union(1, false, [], [ticked, moved])
  return [
    ['una', 1, 0, first],
    ['una', 2, 1, second],
    ['bob', 4, 3, { type: 'edit', id: 'bob.1', revision: 1, text: 'goes on here' }],
    ['una', 3, 2, first],
    ['una', 4, 3, second],
    ['una', 5, 4, second],
    [
      'una',
      6,
      5,
      union(
        0,
        false,
        [['dov', 1, 1, time, []]],
        [['dov.1', { type: 'edit', id: 'kai.2', revision: 1, text: 'late', back: { from: 'bob.9', to: 'dov.1' } }]],
      ),
    ],
    [
      'una',
      7,
      6,
      union(0, false, [['dov', 1, 1, time, []]], [['dov.1', { type: 'check', id: 'kai.2', done: false, back }]]),
    ],
    ['una', 8, 7, union(0, false, [['eva', 2, 1, time + 5_000, [{ ok: false, reason: 'gone' }]]], [])],
    ['eva', 2, 1, { type: 'skip' }],
    ['eva', 3, 2, { type: 'check', id: 'kai.2', done: false }],
  ]
}

/** From level 3 on: two people change one text. */
function mergeRows(): readonly Row[] {
  return [...BOTH_STAY, ...LATER_STANDS].flatMap(([, was, earlier, later], at): readonly Row[] => [
    ['mia', 2 * at + 1, 2 * at, { type: 'add', after: null, text: was }],
    ['mia', 2 * at + 2, 2 * at, { type: 'edit', id: `mia.${2 * at + 1}`, revision: 1, was, text: earlier }],
    ['noa', at + 1, at, { type: 'edit', id: `mia.${2 * at + 1}`, revision: 1, was, text: later }],
  ])
}

/** From level 5 on: conditions that hold and that fail, on the command's own item and on another. */
function conditionRows(): readonly Row[] {
  const milk = { id: 'ola.1', text: 'Milk 🥛', done: false }
  const eggs = { id: 'ola.2', text: 'Eggs', done: false }
  const commands: readonly Command[] = [
    { type: 'add', after: null, text: milk.text },
    { type: 'add', after: null, text: eggs.text },
    { type: 'delete', id: milk.id, if: [conditionOf({ ...milk, done: true })] },
    { type: 'delete', id: milk.id, if: [conditionOf({ ...milk, text: 'Milk' })] },
    { type: 'check', id: milk.id, done: true, if: [conditionOf(milk), conditionOf(eggs)] },
    { type: 'delete', id: milk.id, if: [conditionOf({ ...milk, done: true })] },
    { type: 'delete', id: milk.id, if: [conditionOf({ ...milk, text: 'deleted already' })] },
    { type: 'edit', id: eggs.id, revision: 1, text: 'Eggs Milk', if: [conditionOf(eggs), conditionOf(milk)] },
    { type: 'restore', id: milk.id, if: [conditionOf({ ...eggs, id: 'nobody.1' })] },
  ]
  return commands.map((command, at) => ['ola', at + 1, at, command])
}

/** From level 5 on: conflicts that are recorded, dismissed, used, closed by a union, and not opened again. */
function conflictRows(): readonly Row[] {
  const union = (open: readonly unknown[], closed: readonly string[] = []) => {
    return {
      type: 'union',
      at: 0,
      more: false,
      time: 0,
      sessions: [],
      forgottenAt: null,
      commands: [],
      conflicts: { open, closed },
    }
  }
  const conflict = (id: string, authors: readonly string[], dismissedBy: readonly string[] = []) => {
    return { id, what: 'text', use: [{ type: 'edit', id: 'kai.2', revision: 1, text: id }], authors, dismissedBy }
  }
  const resolve = (id: string, by: string, used = false) => ({ type: 'resolve', conflict: id, by, used })
  const commands = [
    union(['a', 'b', 'c', 'd', 'e'].map((id) => conflict(id, id === 'e' ? [] : ['ann', 'ben']))),
    ...['chi', 'dov', 'ann'].map((by) => resolve('a', by)),
    ...['ann', 'ben'].map((by) => resolve('b', by)),
    resolve('c', 'chi', true),
    resolve('e', 'chi'),
    resolve('unknown', 'chi'),
    union([conflict('b', ['ann']), conflict('f', ['ann'], ['chi']), conflict('f', ['ben'])], ['d', 'g']),
  ]
  return commands.map((command, at) => ['cora', at + 1, at, command])
}

/**
 * From level 6 on: random commands on headings and sections, with undos, and with sorts that were computed some
 * commands earlier.
 */
async function sectionRows(): Promise<readonly Row[]> {
  const list = new List()
  let sort: Command | null = null
  let undo: Command | null = null
  const commands = await fc.sample(anyLevel6Command, { seed: 6, numRuns: 300 })
  return commands.map((random, at): Row => {
    // All commands are from one session, and refer to its items.
    const own = JSON.parse(JSON.stringify(random).replace(/"(ada|ben|chi)\./g, '"sol.')) as Command
    const plain: Command =
      at < 14 ? { type: 'add', after: 'end', text: `${(at * 5) % 14}`, ...(at % 4 === 2 && { heading: true }) } : own
    if (at % 20 === 15) {
      sort = sortCommand(
        list,
        (one, other) =>
          (one.text.length - other.text.length || one.id.length - other.id.length) * (at % 40 < 20 ? 1 : -1),
      )
    }
    const chosen = (at % 20 === 19 ? sort : at > 14 && at % 8 === 4 ? undo : null) ?? plain
    const command: Command = chosen.type === 'sort' && !(chosen.keys instanceof Uint8Array) ? { type: 'skip' } : chosen
    undo = inverse(list, command, `sol.${at + 1}`)
    list.apply(level, command, { id: `sol.${at + 1}` })
    return ['sol', at + 1, at, command.type === 'sort' ? { ...command, keys: [...command.keys] } : command]
  })
}

/** From level 7 on: addresses that are added beyond the limit, replaced, moved to another machine and removed. */
function addressRows(): readonly Row[] {
  const subscribe = (machine: number, address: string) => ({ type: 'subscribe', machine: `m${machine}`, address })
  const commands = [
    ...Array.from({ length: 18 }, (_, k) => subscribe(k, `a${k}`)),
    subscribe(5, 'renewed'),
    subscribe(20, 'a6'),
    subscribe(7, 'x'.repeat(2_048)),
    ...['a5', 'a9', 'unknown'].map((address) => ({ type: 'unsubscribe', address })),
  ]
  return commands.map((command, at) => ['pia', at + 1, at, command])
}

/** Random edits, undos and duplicates by three users. The rows are stored, not the seed. */
async function randomRows(): Promise<readonly Row[]> {
  const list = new List()
  const rows: Row[] = []
  const seqs = new Map<string, number>()
  const undos = new Map<string, Command[]>()
  const turns = await fc.sample(
    fc.record({ who: fc.constantFrom(...SESSIONS), what: anyPlainCommand, chance: fc.nat({ max: 99 }) }),
    {
      seed: 1,
      numRuns: 700,
    },
  )
  for (const { who, what, chance } of turns) {
    const undo = chance < 25 ? undos.get(who)?.pop() : undefined
    // From level 4 on, commands carry timestamps, here from skewed clocks.
    const command =
      level < 4 ? (undo ?? what) : { ...(undo ?? what), at: 29_000_000 + Math.floor(rows.length / 5) + (chance % 3) }
    const seq = (seqs.get(who) ?? 0) + 1
    const id = `${who}.${seq}`
    const inverted = inverse(list, command, id)
    if (list.apply(level, command, { id }).ok && inverted !== null) {
      undos.set(who, [...(undos.get(who) ?? []), inverted])
    }
    seqs.set(who, seq)
    rows.push([who, seq, Math.max(0, seq - 1 - (chance % 4)), command])
    if (chance > 90) rows.push([who, Math.max(1, seq - (chance % 6)), 0, what], [who, seq + 2, seq, what])
  }
  return rows
}

/** From level 2 on: sessions that expire, and sessions above the limit. */
function expiryRows(): readonly Row[] {
  const begin = 1_700_000_000_000
  const [young, old, late] = [
    sessionName(begin + SESSION_LIMITS.idle, 'young'),
    sessionName(begin, 'old'),
    sessionName(2 * begin, 'late'),
  ]
  return [
    ['lou', 7, 6, { type: 'rename', name: 'just in time' }],
    ['wait', SESSION_LIMITS.idle],
    ['lou', 8, 7, { type: 'rename', name: 'one more' }],
    ['kai', 11, 10, { type: 'rename', name: 'too late' }],
    [old, 1, 0, { type: 'rename', name: 'may have been there' }],
    [late, 1, 0, { type: 'rename', name: 'cannot be born yet' }],
    [young, 1, 0, { type: 'rename', name: 'new' }],
    ['wait', SESSION_LIMITS.idle / 2],
    ['crowd', SESSION_LIMITS.count - 1],
    [young, 2, 1, { type: 'rename', name: 'still there' }],
    ['crowd', SESSION_LIMITS.count],
    [young, 3, 1, { type: 'rename', name: 'one too many' }],
  ]
}

/** Reaches the limits: a full list, and more deletions than there are tombstones. */
function limitRows(): readonly Row[] {
  return [
    ['add', { session: 'many', count: 5_010 }],
    ['lou', 1, 0, { type: 'restore', id: 'ada.1' }],
    ['delete', { session: 'away', count: 1_010, of: 'many' }],
    ['lou', 2, 1, { type: 'restore', id: 'many.1' }],
    ['lou', 3, 2, { type: 'restore', id: 'many.999' }],
    ['lou', 4, 3, { type: 'add', after: 'many.1000', text: 'after a deleted one' }],
    ['lou', 5, 4, { type: 'move', id: 'many.2000', after: 'many.3' }],
    ['lou', 6, 5, { type: 'add', after: 'many.3', text: 'after a forgotten one' }],
  ]
}
