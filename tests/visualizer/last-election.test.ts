/** Tests where the "Last election" button seeks to. */
import { expect, test } from 'vitest'
import { lastElection } from '../../client/visualizer/last-election.ts'
import { ar } from '../../client/visualizer/i18n/ar.ts'
import { de } from '../../client/visualizer/i18n/de.ts'
import { en } from '../../client/visualizer/i18n/en.ts'
import { es } from '../../client/visualizer/i18n/es.ts'
import { fr } from '../../client/visualizer/i18n/fr.ts'
import { ja } from '../../client/visualizer/i18n/ja.ts'
import { Narrator, type Sentence } from '../../client/visualizer/playback/narrator.ts'
import { recordPractice } from '../../client/visualizer/practice/simulation.ts'

const sentenceAt = (at: number, kind: Sentence['kind'], text: string): Sentence => ({ at, kind, text, nodes: [] })

const FIRST = [
  sentenceAt(0, 'leader', 'Two nodes. Ana leads in term 1.'),
  sentenceAt(10, 'heartbeat', 'Ana sends heartbeats.'),
]
const ELECTION = [
  sentenceAt(9_000, 'log', 'Ana knows that “Rope” is committed.'),
  sentenceAt(9_100, 'action', 'Ana is gone.'),
  sentenceAt(9_300, 'election', 'Ben requests votes for term 2.'),
  sentenceAt(9_310, 'elected', 'Ben has 2 of 3 votes. It leads term 2.'),
  sentenceAt(9_320, 'heartbeat', 'Ben sends heartbeats.'),
]

test('the last election starts at the event that triggered it', () => {
  expect(lastElection([...FIRST, ...ELECTION])).toBe(9_100)
  expect(
    lastElection([...FIRST, ...ELECTION, sentenceAt(20_000, 'elected', 'Ben has 3 of 3 votes. It leads term 3.')]),
  ).toBe(20_000)
})

test('the last election starts at the loss of the leader, however long the cluster was leaderless', () => {
  const late = ELECTION.map((sentence) => (sentence.at > 9_300 ? { ...sentence, at: sentence.at + 5_000 } : sentence))
  expect(lastElection([...FIRST, ...late])).toBe(9_100)
})

test('the last election is found at the same time in every language', async () => {
  const {
    crew: participants,
    from,
    events,
  } = await recordPractice({ seed: 1, nodes: 5, rules: 'ours', actions: [] }, 400)
  const found = [en, ar, de, es, fr, ja].map(({ narration }) => {
    const narrator = new Narrator(participants, from, narration)
    for (const event of events) narrator.handleEvent(event)
    return lastElection(narrator.sentences)
  })
  expect(found[0]).toBeGreaterThan(0)
  expect(new Set(found).size).toBe(1)
})

test('lastElection returns null when there was no election', () => {
  expect(lastElection(FIRST)).toBeNull()
})
