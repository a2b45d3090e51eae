/** Checks that each of the visualizer's dictionaries is as complete as the English one. */
import { describe, expect, test } from 'vitest'
import { ar } from '../../client/visualizer/i18n/ar.ts'
import { de } from '../../client/visualizer/i18n/de.ts'
import { en, type VisualizerTexts } from '../../client/visualizer/i18n/en.ts'
import { es } from '../../client/visualizer/i18n/es.ts'
import { fr } from '../../client/visualizer/i18n/fr.ts'
import { ja } from '../../client/visualizer/i18n/ja.ts'
import type { CampaignReason, VoteRefusalReason } from '../../client/visualizer/playback/narration-en.ts'
import { entriesOf, filled } from '../ui/dictionary-entries.ts'

/** Entries that take lists or reasons instead of plain values. Reasons have their own test. */
const OF_OTHERS = new Set([
  'narration.list',
  'narration.turns.asksForVotes',
  'narration.turns.asksWhether',
  'narration.turns.refuses',
])
/** An entry's kind is translated rather than inserted, so its placeholder does not appear in the text. */
const isKind = (path: string, mark: string): boolean => path === 'edits.entry' && mark === '⟨2⟩'

const WHY: readonly CampaignReason[] = [
  { is: 'no-leader' },
  { is: 'never-heard' },
  { is: 'transfer' },
  { is: 'would-win' },
  { is: 'did-not-win', term: 71, ms: 72 },
  { is: 'silence', ms: 72 },
  { is: 'leader-gone', name: 'Chi' },
]
const WHY_NOT: readonly VoteRefusalReason[] = [
  { is: 'later-term', term: 71 },
  { is: 'own-vote', term: 71 },
  { is: 'other-vote', term: 71, name: 'Chi' },
  { is: 'newer-log' },
]

describe.each(Object.entries({ ar, de, es, fr, ja }))("the visualizer's %s dictionary", (_, texts: VisualizerTexts) => {
  test('a translation has every English key, and uses every name and number placeholder', () => {
    const [english, entries] = [entriesOf(en), entriesOf(texts)]
    expect([...entries.keys()].toSorted()).toEqual([...english.keys()].toSorted())
    const missing = [...english].flatMap(([path, entry]) => {
      if (OF_OTHERS.has(path)) return []
      const parts = filled(entries.get(path)!)
      const marks = filled(entry).match(/⟨\d⟩/g) ?? []
      return marks.filter((mark) => !isKind(path, mark) && !parts.includes(mark)).map(() => path)
    })
    expect(missing).toEqual([])
  })

  test('a translation includes all details of each campaign and refusal reason', () => {
    const { asksForVotes, asksWhether, refuses } = texts.narration.turns
    for (const why of WHY) {
      for (const say of [asksForVotes, asksWhether]) {
        for (const value of ['Ben', 8, ...Object.values(why).slice(1)]) {
          expect(say('Ben', why, 8)).toContain(String(value))
        }
      }
    }
    for (const why of WHY_NOT) {
      for (const value of ['Ben', 'Ana', ...Object.values(why).slice(1)]) {
        expect(refuses('Ben', 'Ana', why)).toContain(String(value))
      }
    }
  })
})
