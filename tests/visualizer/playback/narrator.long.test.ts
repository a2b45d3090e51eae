/** Tests the narration of simulated practice runs: one sentence per notable event. */
import { expect, test } from 'vitest'
import type { NodeId } from '../../../shared/raft/types.ts'
import { leaderIn } from '../../../client/visualizer/playback/queries.ts'
import { frameAt } from '../../../client/visualizer/playback/timeline.ts'
import { SCENARIOS } from '../../../client/visualizer/practice/scenarios.ts'
import type { Scenario } from '../../../client/visualizer/practice/scenario-steps.ts'
import type { Sentence } from '../../../client/visualizer/playback/narrator.ts'
import { narrateAll } from '../../support/narrate.ts'
import type { UserAction, Recording } from '../../../shared/trace/types.ts'
import { findSeed } from '../../../client/visualizer/practice/find-seed.ts'
import { PARTICIPANTS, recordPractice, type Practice } from '../../../client/visualizer/practice/simulation.ts'
import { drawn, entry, frameOf } from '../fixture.ts'

async function narrate(practice: Partial<Practice>, until: number): Promise<readonly string[]> {
  const recording = await recordPractice({ seed: 1, nodes: 5, rules: 'paper', actions: [], ...practice }, until)
  const sentences = narrateAll(recording)
  const times = sentences.map(({ at }) => at)
  // Playback steps from sentence to sentence, so no two may have the same time.
  expect(times).toEqual([...new Set(times)].toSorted((a, b) => a - b))
  return sentences.flatMap(({ kind, text }) => (kind === 'heartbeat' ? [] : [text]))
}

const at = (time: number, action: UserAction): Practice['actions'][number] => ({ at: time, action })

/** Records a scenario with user actions, timed relative to its start `at`. The first leader is renamed to Ana. */
async function recorded(
  id: Scenario['id'],
  until: number,
  actionsOf: (leader: NodeId, others: readonly NodeId[]) => Practice['actions'],
): Promise<{ readonly recording: Recording; readonly at: number }> {
  const { practice, at } = (await findSeed(
    SCENARIOS.find((one) => one.id === id)!,
    'paper',
  ))!
  const leader = leaderIn(frameAt(await recordPractice(practice, at), at))!.id
  const others = PARTICIPANTS.map(({ node }) => node).filter((node) => node !== leader)
  const actions = actionsOf(leader, others).map((one) => ({ ...one, at: at + one.at }))
  const recording = await recordPractice({ ...practice, actions }, at + until)
  const participants = [leader, ...others].map((node, nth) => ({ ...PARTICIPANTS[nth]!, node }))
  return { recording: { ...recording, crew: participants }, at }
}

async function narrateScenario(...scenario: Parameters<typeof recorded>): Promise<readonly Sentence[]> {
  return narrateAll((await recorded(...scenario)).recording)
}

const withoutHeartbeats = (sentences: readonly Sentence[]): readonly string[] =>
  sentences.flatMap(({ kind, text }) => (kind === 'heartbeat' ? [] : [text]))

test('narrates an election, a leader crash and an edit', async () => {
  const sentences = await narrateScenario('leader-gone', 500, (leader, others) => [
    at(0, { do: 'crash', node: leader }),
    at(400, { do: 'add', node: others.at(-1)!, text: 'Rope' }),
  ])
  expect(withoutHeartbeats(sentences)).toMatchInlineSnapshot(`
    [
      "Ana timed out waiting for a leader. It requests votes for term 1.",
      "Ben, Chi, Dov and Eve vote for Ana in term 1.",
      "Ana has 3 of 5 votes. It leads term 1.",
      "Ben, Chi, Dov and Eve follow Ana in term 1.",
      "Ana knows that a majority has stored its empty first entry, so it is committed.",
      "Ana crashes.",
      "Ben has not heard from a leader for 161 ms. It requests votes for term 2.",
      "Chi, Dov and Eve vote for Ben in term 2.",
      "Ben has 3 of 5 votes. It leads term 2. There was no leader for 192 ms.",
      "Chi, Dov and Eve follow Ben in term 2.",
      "Ben knows that a majority has stored its empty first entry, so it is committed.",
      "Eve receives an edit: “Rope”. Eve sends “Rope” to the leader, Ben.",
      "Ben writes “Rope” to its log and sends it to the others.",
      "Chi, Dov and Eve have stored “Rope”.",
      "Ben knows that a majority has stored “Rope”, so it is committed.",
      "Eve learns that “Rope” is committed.",
      "Chi and Dov learn that “Rope” is committed.",
    ]
  `)
})

test('narrates a partition, and the rollback and resend of an edit from the minority side', async () => {
  const sentences = await narrateScenario('cut-in-two', 550, (leader, [companion, ...others]) => [
    at(0, { do: 'cut', some: [leader, companion!], others }),
    at(50, { do: 'add', node: companion!, text: 'Kite' }),
    at(400, { do: 'mend' }),
  ])
  expect(withoutHeartbeats(sentences)).toMatchInlineSnapshot(`
    [
      "Ana timed out waiting for a leader. It requests votes for term 1.",
      "Ben, Chi, Dov and Eve vote for Ana in term 1.",
      "Ana has 3 of 5 votes. It leads term 1.",
      "Ben, Chi, Dov and Eve follow Ana in term 1.",
      "Ana knows that a majority has stored its empty first entry, so it is committed.",
      "The network is partitioned. On one side: Ana and Ben; on the other: Chi, Dov and Eve.",
      "Ben receives an edit: “Kite”. Ben sends “Kite” to the leader, Ana.",
      "Ana writes “Kite” to its log and sends it to the others.",
      "Ben has stored “Kite”.",
      "Dov has not heard from a leader for 214 ms. It requests votes for term 2.",
      "Chi and Eve vote for Dov in term 2.",
      "Dov has 3 of 5 votes. It leads term 2.",
      "Chi and Eve follow Dov in term 2.",
      "Dov knows that a majority has stored its empty first entry, so it is committed.",
      "The network is repaired.",
      "Ana learns of term 2 and becomes a follower.",
      "Ana and Ben follow Dov in term 2. Ben sends “Kite” to the leader, Dov.",
      "Ana discards its old, uncommitted copy of “Kite”. A resent edit is a new entry.",
      "Dov writes “Kite” to its log and sends it to the others.",
      "Ana, Chi and Eve have stored “Kite”.",
      "Ben discards its old, uncommitted copy of “Kite”. A resent edit is a new entry.",
      "Ben has stored “Kite”.",
      "Dov knows that a majority has stored “Kite”, so it is committed.",
      "Ana, Ben, Chi and Eve learn that “Kite” is committed.",
    ]
  `)
})

test('narrates a split vote and the election after it', async () => {
  const scenario = SCENARIOS.find(({ id }) => id === 'split-vote')!
  const { practice } = (await findSeed(scenario, 'paper', 50))!
  expect(await narrate(practice, 450)).toMatchInlineSnapshot(`
    [
      "Ana timed out waiting for a leader. It requests votes for term 1.",
      "Chi timed out waiting for a leader. It requests votes for term 1.",
      "Chi does not vote for Ana: it has voted for itself in term 1.",
      "Ben votes for Chi in term 1.",
      "Ana does not vote for Chi: it has voted for itself in term 1.",
      "Dov votes for Ana in term 1. Dov does not vote for Chi: it has voted for Ana in term 1.",
      "Ben does not vote for Ana: it has voted for Chi in term 1.",
      "Dov timed out waiting for a leader. It requests votes for term 2.",
      "Chi learns of term 2 and stops requesting votes.",
      "Ben and Chi vote for Dov in term 2.",
      "Ana learns of term 2 and stops requesting votes.",
      "Ana votes for Dov in term 2.",
      "Dov has 3 of 4 votes. It leads term 2.",
      "Ana, Ben and Chi follow Dov in term 2.",
      "Dov knows that a majority has stored its empty first entry, so it is committed.",
    ]
  `)
})

test('narrates a pre-vote, a farewell, a restart and a pause under the rules of real tabs', async () => {
  const actions = [
    at(450, { do: 'leave', node: 'ana' }),
    at(700, { do: 'open', node: 'ana' }),
    at(850, { do: 'pause', node: 'dov' }),
  ]
  expect(await narrate({ rules: 'ours', actions }, 850)).toMatchInlineSnapshot(`
    [
      "Ana timed out waiting for a leader. It asks whether it could win term 1.",
      "Ana learns that a majority would vote for it. It requests votes for term 1.",
      "Ben, Chi, Dov and Eve vote for Ana in term 1.",
      "Ana has 3 of 5 votes. It leads term 1.",
      "Ben, Chi, Dov and Eve follow Ana in term 1.",
      "Ana knows that a majority has stored its empty first entry, so it is committed.",
      "Ana leaves and notifies the others.",
      "Ben is asked to take over as leader. It requests votes for term 2.",
      "Chi, Dov and Eve vote for Ben in term 2.",
      "Ben has 3 of 5 votes. It leads term 2. There was no leader for 44 ms.",
      "Chi, Dov and Eve follow Ben in term 2.",
      "Ben knows that a majority has stored its empty first entry, so it is committed.",
      "Ana restarts.",
      "Ana is back, as a follower in term 1.",
      "Ana follows Ben in term 2.",
      "Dov is paused: it sends and receives nothing.",
    ]
  `)
})

test('a heartbeat sentence names the members that the heartbeats do not reach', async () => {
  const actions = [
    at(300, { do: 'cut', some: ['ana', 'ben'], others: ['chi', 'dov', 'eve'] }),
    at(400, { do: 'crash', node: 'ben' }),
  ]
  const recording = await recordPractice({ seed: 1, nodes: 5, rules: 'paper', actions }, 450)
  const beats = narrateAll(recording).flatMap(({ kind, text }) =>
    kind === 'heartbeat' && text.startsWith('Ana') ? [text] : [],
  )
  expect([...new Set(beats)]).toEqual([
    'Ana sends heartbeats, which reset the others’ timers.',
    'Ana sends heartbeats. They do not reach Chi, Dov and Eve.',
    'Ana sends heartbeats. They do not reach Ben, Chi, Dov and Eve.',
  ])
})

test("a stale leader's heartbeat sentence names the members that will refuse them", async () => {
  const sentences = await narrateScenario('cut-in-two', 460, (leader, [companion, ...others]) => [
    at(0, { do: 'cut', some: [leader, companion!], others }),
    at(400, { do: 'mend' }),
  ])
  const mended = sentences.findIndex(({ text }) => text === 'The network is repaired.')
  const [first] = sentences.slice(mended).filter(({ text }) => text.startsWith('Ana sends heartbeats'))
  expect(first?.text).toBe('Ana sends heartbeats. Chi, Dov and Eve will reject them because their term is out of date.')
})

test("a node that is notified of its leader's crash gives that as its reason to campaign", async () => {
  const sentences = await narrate({ rules: 'ours', actions: [at(400, { do: 'crash', node: 'ana' })] }, 700)
  const [asks] = sentences.filter((text) => text.includes('could win term 2'))
  expect(asks).toMatch(/^\w+ learned that Ana is gone\. It asks whether it could win term 2\.$/)
})

test('R5: an entry of an earlier term is narrated as committed through an entry of the leader’s own term, not by its majority', async () => {
  const { recording } = await recorded('one-edit', 600, (leader, [other]) => [
    at(0, { do: 'add', node: other!, text: 'Rope' }),
    at(30, { do: 'crash', node: leader }),
  ])
  const commits = withoutHeartbeats(narrateAll(recording)).filter(
    (text) => text.includes('committed') && text.includes('“Rope”'),
  )
  expect(commits[0]).toMatch(
    /^\w+ knows that a majority has stored an entry of its own term\. That entry and all earlier ones are now committed: “Rope”\.$/,
  )
})

test('a cut between two nodes is narrated as a cut link, not as a partition', async () => {
  const [cut] = (await narrate({ actions: [at(300, { do: 'cut', some: ['ana'], others: ['ben'] })] }, 310)).slice(-1)
  expect(cut).toBe('The link between Ana and Ben is cut.')
})

test('edits that are forwarded at the same time share one sentence', () => {
  const said = [1, 2].map(
    (nth) => ({ type: 'Propose', from: 'ben', to: 'ana', term: 1, key: `s.${nth}`, entries: nth, yes: null }) as const,
  )
  const events = said.map(
    (message) => ({ is: 'turn', at: 5, node: 'ben', heard: [], said: [message], now: {} }) as const,
  )
  const from = frameOf({
    nodes: [drawn('ana'), drawn('ben')],
    edits: [{ id: 's.1', text: 'Rope', askedOf: 'ben', agreed: false }],
  })
  const texts = narrateAll({ version: 1, crew: PARTICIPANTS, from, events }).map(({ text }) => text)
  expect(texts).toEqual(['Ben sends “Rope” and 2 more to the leader, Ana.'])
})

test('R23: a follower that commits before its leader is said to know the majority, and otherwise to hear of the commit', () => {
  const log = { first: 1, cells: [entry(1, 'Rope')] }
  const events = [{ is: 'turn', at: 5, node: 'ben', heard: [], said: [], now: { commitIndex: 1 } }] as const
  const textsAt = (commitIndex: number): readonly string[] => {
    const nodes = [
      drawn('ana', { role: 'leader', log, commitIndex }),
      drawn('ben', { leader: 'ana', log, commitIndex: 0 }),
    ]
    return narrateAll({ version: 1, crew: PARTICIPANTS, from: frameOf({ nodes }), events }).map(({ text }) => text)
  }
  expect(textsAt(0).at(-1)).toBe('Ben knows that a majority has stored “Rope”, so it is committed.')
  expect(textsAt(1).at(-1)).toBe('Ben learns that “Rope” is committed.')
})
