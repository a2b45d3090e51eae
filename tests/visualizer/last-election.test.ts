/** Where the panel leads people who missed an election. */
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

const said = (at: number, kind: Sentence['kind'], text: string): Sentence => ({ at, kind, text, nodes: [] })

const FIRST = [said(0, 'leader', 'Two nodes. Ana leads in term 1.'), said(10, 'heartbeat', 'Ana sends heartbeats.')]
const ELECTION = [
  said(9_000, 'log', 'Ana knows that “Rope” is committed.'),
  said(9_100, 'deed', 'Ana is gone.'),
  said(9_300, 'election', 'Ben asks for votes, term 2.'),
  said(9_310, 'elected', 'Ben has 2 of 3 votes. It leads term 2.'),
  said(9_320, 'heartbeat', 'Ben sends heartbeats.'),
]

test('the newest election begins with what brought it about', () => {
  expect(lastElection([...FIRST, ...ELECTION])).toBe(9_100)
  expect(lastElection([...FIRST, ...ELECTION, said(20_000, 'elected', 'Ben has 3 of 3 votes. It leads term 3.')])).toBe(20_000)
})

test('it begins with the loss of the leader, however long nobody led', () => {
  const late = ELECTION.map((sentence) => (sentence.at > 9_300 ? { ...sentence, at: sentence.at + 5_000 } : sentence))
  expect(lastElection([...FIRST, ...late])).toBe(9_100)
})

test('it is found in every language', async () => {
  const { crew, from, events } = await recordPractice({ seed: 1, nodes: 5, rules: 'ours', deeds: [] }, 400)
  const found = [en, ar, de, es, fr, ja].map(({ says }) => {
    const teller = new Narrator(crew, from, says)
    for (const event of events) teller.hear(event)
    return lastElection(teller.sentences)
  })
  expect(found[0]).toBeGreaterThan(0)
  expect(new Set(found).size).toBe(1)
})

test('without one there is nothing to go to', () => {
  expect(lastElection(FIRST)).toBeNull()
})
