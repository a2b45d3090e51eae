/**
 * A text that another user overwrote without having seen it stays available to its author, across reloads and in all
 * tabs of the browser, until they pick a version.
 */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { OverwrittenTexts } from '../../client/state/overwritten-text.ts'
import { ListReplica } from '../../shared/list-client/list-replica.ts'
import { REPLICA, UNION_LEVEL } from '../../shared/limits.ts'
import type { Command } from '../../shared/list/commands.ts'
import type { Entry } from '../../shared/raft/types.ts'
import { ownerFor, sessionName } from '../../shared/replica/session-name.ts'
import { packCommand } from '../../shared/wire/commands.ts'

const [ANA, BEN, CHI] = ['anaanaana', 'benbenben', 'chichichi']
const [ana, anaToo, ben, chi] = [ownerFor(ANA, '1'), ownerFor(ANA, '2'), ownerFor(BEN, '1'), ownerFor(CHI, '1')].map(
  (owner) => sessionName(0, owner),
) as [string, string, string, string]
const TENT = `${ana}.1`
const edit = (revision: number, text: string): Command => ({ type: 'edit', id: TENT, revision, text })

class Log {
  readonly #entries: Entry[] = [{ index: 1, term: 1, time: 0, body: { type: 'level', level: UNION_LEVEL } }]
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

  /** The overwritten texts of a page of this person that opens and replays the whole log. */
  openedBy(person: string): OverwrittenTexts {
    const texts = new OverwrittenTexts('room', person, () => false)
    const replica = new ListReplica({ ...REPLICA, levels: { min: 1, max: UNION_LEVEL } }, (applied) =>
      texts.handleApplied(applied),
    )
    for (const entry of this.#entries) replica.apply(entry)
    return texts
  }
}

const offered = (texts: OverwrittenTexts) => [...texts.all.values()].map(({ text, session }) => [text, session])

beforeEach(() => {
  const storage = new Map<string, string>()
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => storage.get(key) ?? null,
    setItem: (key: string, value: string) => void storage.set(key, value),
  })
})
afterEach(() => vi.unstubAllGlobals())

describe('overwritten texts', () => {
  test('a text that was overwritten unseen is offered only to its author', () => {
    const log = new Log([ana, edit(1, 'Tent for six')], [chi, edit(1, 'Big tent')])
    expect(offered(log.openedBy(ANA))).toEqual([['Tent for six', chi]])
    vi.unstubAllGlobals()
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
    [
      'a text with words of two users is offered to both when it is overwritten',
      'Low tent for four',
      'Hut',
      [['Low tent for six', chi]],
    ],
    ['an overwritten text is not offered to a user whose words survived', 'Green Tent for four', 'Tent for five', []],
  ])('%s', (_, theirs, last, toBen) => {
    const merged = (text: string): Command => ({ type: 'edit', id: TENT, revision: 2, was: 'Tent for four', text })
    const log = new Log(
      [ana, edit(1, 'Tent for four')],
      [ana, merged('Tent for six')],
      [ben, merged(theirs)],
      [chi, merged(last)],
    )
    expect(offered(log.openedBy(ANA))).toEqual([[theirs.replace('four', 'six'), chi]])
    vi.unstubAllGlobals()
    expect(offered(log.openedBy(BEN))).toEqual(toBen)
  })

  test("the author's overwritten text is still offered after further edits by another user", () => {
    const log = new Log([ana, edit(1, 'Tent for six')], [chi, edit(1, 'Big tent')], [chi, edit(3, 'No tent')])
    expect(offered(log.openedBy(ANA))).toEqual([['Tent for six', chi]])
  })

  test('an overwritten text survives a reload, and replaying the log does not bring back a dropped one', () => {
    const log = new Log([ana, edit(1, 'Tent for six')], [chi, edit(1, 'Big tent')])
    log.openedBy(ANA)
    expect(offered(new OverwrittenTexts('room', ANA, () => false))).toEqual([['Tent for six', chi]])
    const other = log.openedBy(ANA)
    log.openedBy(ANA).drop(TENT)
    expect(offered(log.openedBy(ANA))).toEqual([])
    expect(offered(other)).toEqual([])
    log.add([ana, edit(3, 'Mine')], [chi, edit(3, 'Yours')])
    expect(offered(log.openedBy(ANA))).toEqual([['Mine', chi]])
  })

  test('overwritten texts are read and written in the format of released builds', () => {
    const words = [{ item: TENT, text: 'Tent for six', session: chi }]
    localStorage.setItem('flotilla:replaced:room', JSON.stringify({ index: 3, words, logs: 1 }))
    const read = new OverwrittenTexts('room', ANA, () => false)
    expect(offered(read)).toEqual([['Tent for six', chi]])
    read.handleClusterSwitch(2)
    expect(JSON.parse(localStorage.getItem('flotilla:replaced:room')!)).toEqual({ index: 2, words, logs: 2 })
  })

  test('at most 50 overwritten texts are stored, and damaged entries are ignored', () => {
    localStorage.setItem('flotilla:replaced:room', '{"index":1,"words":[null,{"item":3}]}')
    const log = new Log()
    for (let k = 1; k <= 60; k++) {
      const id = `${ana}.${2 * k}`
      log.add(
        [ana, { type: 'add', text: 'Tent', after: null }],
        [ana, { type: 'edit', id, revision: 1, text: `Tent ${k}` }],
      )
      log.add([chi, { type: 'edit', id, revision: 1, text: 'Big tent' }])
    }
    const texts = offered(log.openedBy(ANA)).map(([text]) => text)
    expect([texts.length, texts.at(-1)]).toEqual([50, 'Tent 60'])
  })
})
