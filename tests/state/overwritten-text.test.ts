/**
 * A text that another user overwrote or changed without having seen it stays available to its author, across reloads and in all
 * tabs of the browser, until they pick a version.
 */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { OverwrittenTexts } from '../../client/state/overwritten-text.ts'
import { forgetKey } from '../../client/storage/web-storage.ts'
import { ListReplica } from '../../shared/list-client/list-replica.ts'
import { REPLICA, PAST_LEVEL } from '../../shared/limits.ts'
import type { Command } from '../../shared/list/commands.ts'
import type { Entry } from '../../shared/raft/types.ts'
import { ownerFor, sessionName } from '../../shared/replica/session-name.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { fakeStorage } from '../support/fake-storage.ts'

const [ANA, BEN, CHI] = ['anaanaana', 'benbenben', 'chichichi']
const [ana, anaToo, ben, chi] = [ownerFor(ANA, '1'), ownerFor(ANA, '2'), ownerFor(BEN, '1'), ownerFor(CHI, '1')].map(
  (owner) => sessionName(0, owner),
) as [string, string, string, string]
const TENT = `${ana}.1`
const edit = (revision: number, text: string): Command => ({ type: 'edit', id: TENT, revision, text })
const change = (was: string, text: string, revision = 1): Command => ({ type: 'edit', id: TENT, revision, was, text })
/** Reverts the command `from`, which had replaced the text of the command `to`. */
const undo = (was: string, text: string, from: string, to: string): Command => ({
  type: 'edit',
  id: TENT,
  revision: 2,
  was,
  text,
  back: { from, to },
})
const SETTINGS = { ...REPLICA, levels: { min: 1, max: PAST_LEVEL } }

type Steps = readonly (readonly [string, Command])[]

class Log {
  readonly #entries: Entry[] = [{ index: 1, term: 1, time: 0, body: { type: 'level', level: PAST_LEVEL } }]
  readonly #seqs = new Map<string, number>()

  /** Starts with a command that adds the item, at revision 1. */
  constructor(...steps: readonly (readonly [string, Command])[]) {
    this.add([ana, { type: 'add', text: 'Tent', after: null }], ...steps)
  }

  add(...steps: readonly (readonly [string, Command])[]): void {
    for (const [session, command] of steps) {
      const seq = (this.#seqs.get(session) ?? 0) + 1
      this.#seqs.set(session, seq)
      const header = { session, seq, settled: 0 }
      const body = { type: 'command', command: { header, bytes: packCommand(command) } } as const
      this.#entries.push({ index: this.#entries.length + 1, term: 1, time: 0, body })
    }
  }

  get replica(): ListReplica {
    const replica = new ListReplica(SETTINGS)
    for (const entry of this.#entries) replica.apply(entry)
    return replica
  }

  /** The overwritten texts of a page of this person that opens and replays the whole log. Each person has a storage key. */
  openedBy(person: string): OverwrittenTexts {
    const texts = new OverwrittenTexts(person, person, () => false)
    const replica = new ListReplica(SETTINGS, (applied) => texts.handleApplied(applied))
    for (const entry of this.#entries) replica.apply(entry)
    return texts
  }

  /** The same for a page of Ben that gets the results of his edits from a snapshot of the whole log. */
  restoredByBen(): OverwrittenTexts {
    const texts = new OverwrittenTexts(BEN, BEN, () => false)
    const replica = new ListReplica(SETTINGS)
    replica.restore(this.replica.snapshot()!)
    for (const { body } of this.#entries) {
      if (body.type !== 'command' || body.command.header.session !== ben) continue
      const { seq } = body.command.header
      const [command, result] = [replica.read(body.command.bytes)!, replica.resultOf(ben, seq)!]
      texts.handleResult({ session: ben, seq, command, result, index: replica.lastApplied }, replica.agreed)
    }
    return texts
  }
}

const offered = (texts: OverwrittenTexts) => [...texts.all.values()].map(({ text, session }) => [text, session])

beforeEach(() => void vi.stubGlobal('localStorage', fakeStorage()))
afterEach(() => {
  for (const person of [ANA, BEN, CHI]) forgetKey(person)
  vi.unstubAllGlobals()
})

describe('overwritten texts', () => {
  test('a text that was overwritten unseen is offered only to its author', () => {
    const log = new Log([ana, edit(1, 'Tent for six')], [chi, edit(1, 'Big tent')])
    expect(offered(log.openedBy(ANA))).toEqual([['Tent for six', chi]])
    expect(offered(log.openedBy(CHI))).toEqual([])
  })

  test.each<readonly [string, readonly (readonly [string, Command])[]]>([
    [
      'by a user who had seen it',
      [
        [ana, edit(1, 'Tent for six')],
        [chi, edit(2, 'Big tent')],
      ],
    ],
    [
      'by another tab of the same person',
      [
        [ana, edit(1, 'Tent for six')],
        [anaToo, edit(1, 'Big tent')],
      ],
    ],
    [
      'with the same text',
      [
        [ana, edit(1, 'Tent for six')],
        [chi, edit(1, 'Tent for six')],
      ],
    ],
    [
      'and its author has edited the item since',
      [
        [ana, edit(1, 'Tent for six')],
        [chi, edit(1, 'Big tent')],
        [ana, edit(3, 'Both')],
      ],
    ],
  ])('a text is not offered if it was overwritten %s', (_, steps) => {
    expect(offered(new Log(...steps).openedBy(ANA))).toEqual([])
  })

  test.each([
    ['Low tent for four', 'Hut'],
    ['Green Tent for four', 'Tent for five'],
  ])('both authors of a merged text keep their own versions when a third user overwrites it: %s', (theirs, last) => {
    const merged = (text: string): Command => ({ type: 'edit', id: TENT, revision: 2, was: 'Tent for four', text })
    const log = new Log(
      [ana, edit(1, 'Tent for four')],
      [ana, merged('Tent for six')],
      [ben, merged(theirs)],
      [chi, merged(last)],
    )
    expect(offered(log.openedBy(ANA))).toEqual([['Tent for six', ben]])
    expect(offered(log.openedBy(BEN))).toEqual([[theirs, ana]])
  })

  test("the author's overwritten text is still offered after further edits by another user", () => {
    const log = new Log([ana, edit(1, 'Tent for six')], [chi, edit(1, 'Big tent')], [chi, edit(3, 'No tent')])
    expect(offered(log.openedBy(ANA))).toEqual([['Tent for six', chi]])
  })

  test('an overwritten text survives a reload, and replaying the log does not bring back a dropped one', () => {
    const log = new Log([ana, edit(1, 'Tent for six')], [chi, edit(1, 'Big tent')])
    log.openedBy(ANA)
    expect(offered(new OverwrittenTexts(ANA, ANA, () => false))).toEqual([['Tent for six', chi]])
    const other = log.openedBy(ANA)
    log.openedBy(ANA).drop(TENT)
    expect(offered(log.openedBy(ANA))).toEqual([])
    expect(offered(other)).toEqual([])
    log.add([ana, edit(3, 'Mine')], [chi, edit(3, 'Yours')])
    expect(offered(log.openedBy(ANA))).toEqual([['Mine', chi]])
  })

  test('overwritten texts are read and written in the format of released builds', async () => {
    const words = [{ item: TENT, text: 'Tent for six', session: chi }]
    localStorage.setItem(`flotilla:replaced:${ANA}`, JSON.stringify({ index: 3, words, logs: 1 }))
    const read = new OverwrittenTexts(ANA, ANA, () => false)
    expect(offered(read)).toEqual([['Tent for six', chi]])
    read.handleClusterSwitch(2)
    await Promise.resolve()
    expect(JSON.parse(localStorage.getItem(`flotilla:replaced:${ANA}`)!)).toEqual({ index: 2, words })
  })

  test('all of 1,200 overwritten texts are offered, and damaged entries are ignored', () => {
    localStorage.setItem(`flotilla:replaced:${ANA}`, '{"index":1,"words":[null,{"item":3}]}')
    const log = new Log()
    for (let k = 1; k <= 1_200; k++) {
      const id = `${ana}.${2 * k}`
      log.add(
        [ana, { type: 'add', text: 'Tent', after: null }],
        [ana, { type: 'edit', id, revision: 1, text: `Tent ${k}` }],
      )
      log.add([chi, { type: 'edit', id, revision: 1, text: 'Big tent' }])
    }
    const texts = offered(log.openedBy(ANA)).map(([text]) => text)
    expect([texts.length, texts.at(-1)]).toEqual([1_200, 'Tent 1200'])
  })
})

describe('merged texts', () => {
  const anaFirst = [ana, change('Tent', '12 Tent')] as const
  const benSecond = [ben, change('Tent', '6 Tent')] as const
  const benUndoes = [ben, undo('6 Tent', 'Tent', `${ben}.1`, TENT)] as const
  const benGoesOn = [ben, change('6 Tent', '6 Tent poles', 2)] as const

  /** Each case has the resulting text, and the versions that Ana and Ben are offered. */
  const cases: readonly (readonly [string, Steps, string, string | null, string | null])[] = [
    ['two edits give a text that neither wrote', [anaFirst, benSecond], '12 6 Tent', '12 Tent', '6 Tent'],
    [
      'the later edit wins outright',
      [
        [ana, change('Tent', 'Tarp')],
        [ben, change('Tent', 'Hut')],
      ],
      'Hut',
      'Tarp',
      null,
    ],
    ['the later edit extends the earlier', [anaFirst, [ben, change('Tent', '12 big Tent')]], '12 big Tent', null, null],
    [
      'the earlier edit extends the later',
      [[ana, change('Tent', '6 big Tent')], benSecond],
      '6 big Tent',
      null,
      '6 Tent',
    ],
    ['both write the same', [anaFirst, [ben, change('Tent', '12 Tent')]], '12 Tent', null, null],
    ['the later edit changes nothing', [anaFirst, [ben, change('Tent', 'Tent')]], '12 Tent', null, null],
    ['the later author had seen the edit', [anaFirst, [ben, change('12 Tent', '6 Tent', 2)]], '6 Tent', null, null],
    ['two tabs of one person edit', [anaFirst, [anaToo, change('Tent', '6 Tent')]], '12 6 Tent', null, null],
    [
      'several offline edits are merged',
      [anaFirst, benSecond, benGoesOn],
      '12 6 Tent poles',
      '12 Tent',
      '6 Tent poles',
    ],
    ['a merged edit is undone', [anaFirst, benSecond, benUndoes], '12 Tent', null, null],
    ['an undo is merged', [benSecond, [ana, change('6 Tent', '6 Tent pegs', 2)], benUndoes], 'Tent pegs', null, null],
    [
      'the later author corrects the result',
      [anaFirst, benSecond, [ben, change('12 6 Tent', '18 Tent', 3)]],
      '18 Tent',
      '12 Tent',
      null,
    ],
    [
      'a third user changes the result',
      [anaFirst, benSecond, [chi, change('12 6 Tent', 'Hut', 3)]],
      'Hut',
      '12 Tent',
      '6 Tent',
    ],
    [
      'a third user changes an outright win',
      [
        [ana, change('Tent', 'Tarp')],
        [ben, change('Tent', 'Hut')],
        [chi, change('Hut', 'Inn', 3)],
      ],
      'Inn',
      'Tarp',
      null,
    ],
  ]
  const redoCases: typeof cases = [
    [
      'a merged edit is undone and redone offline',
      [anaFirst, benSecond, benUndoes, [ben, undo('Tent', '6 Tent', TENT, `${ben}.1`)]],
      '12 6 Tent',
      '12 Tent',
      '6 Tent',
    ],
    [
      'the second of two offline edits is undone',
      [anaFirst, benSecond, benGoesOn, [ben, undo('6 Tent poles', '6 Tent', `${ben}.2`, `${ben}.1`)]],
      '12 6 Tent',
      '12 Tent',
      '6 Tent',
    ],
  ]

  test.each([...cases, ...redoCases])(
    'C39: who is offered their own version when %s',
    (_, steps, text, toAna, toBen) => {
      const log = new Log(...steps)
      expect(log.replica.agreed.view().items[0]!.text).toBe(text)
      for (const load of ['first', 'replay']) {
        expect(offered(log.openedBy(ANA)), load).toEqual(toAna === null ? [] : [[toAna, ben]])
        expect(offered(log.openedBy(BEN)), load).toEqual(toBen === null ? [] : [[toBen, ana]])
        expect(offered(log.openedBy(CHI))).toEqual([])
      }
    },
  )

  test.each(cases)(
    'C39: a result in a snapshot offers the same version as the log when %s',
    (_, steps, _text, _toAna, toBen) => {
      expect(offered(new Log(...steps).restoredByBen())).toEqual(toBen === null ? [] : [[toBen, ana]])
    },
  )

  test('C39: replaying the log does not bring back a dismissed version of an item that was merged twice', () => {
    const log = new Log([ana, change('Tent', 'Tent for six')], benSecond, [chi, change('Tent', 'Hut')])
    for (const person of [ANA, BEN]) {
      log.openedBy(person).drop(TENT)
      expect(offered(log.openedBy(person))).toEqual([])
    }
  })

  test('C39: the version of a deleted item is not shown until the item is restored', () => {
    const log = new Log(anaFirst, benSecond, [chi, { type: 'delete', id: TENT }])
    expect(log.openedBy(BEN).isAnyShownIn(log.replica.agreed)).toBe(false)
    log.add([chi, { type: 'restore', id: TENT }])
    expect(log.openedBy(BEN).isAnyShownIn(log.replica.agreed)).toBe(true)
  })
})
