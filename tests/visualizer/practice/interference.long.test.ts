/** The guide states nothing false, whatever the user does and however long they wait. */
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { knowsCommitted, leaderIn } from '../../../client/visualizer/playback/queries.ts'
import type { Run } from '../../../client/visualizer/practice/run.svelte.ts'
import type { Scenario } from '../../../client/visualizer/practice/scenario-steps.ts'
import { SCENARIOS } from '../../../client/visualizer/practice/scenarios.ts'
import { toolsFor } from '../../../client/visualizer/tools.ts'
import type { NodeId } from '../../../shared/raft/types.ts'
import { Prng } from '../../../shared/sim/prng.ts'
import type { ClusterFrame, UserAction } from '../../../shared/trace/types.ts'
import { begin, settle, startInProcessWorker } from '../practice-in-process.ts'

const SEED = 1
const PRESSES_MAX = 80
const CHANGED = /^The run has changed/
const FREE = /^The scenario is over/

beforeAll(startInProcessWorker)
afterAll(() => {
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

type Rules = 'paper' | 'ours'

/** Opens a link such as `snapshot/4`. */
function open(link: string, rules: Rules = 'paper'): Promise<Run> {
  const [id, step = '1'] = link.split('/')
  const scenario = SCENARIOS.find((one) => one.id === id)!
  return begin(scenario, rules, true, Number(step) - 1)
}

async function act(run: Run, actions: readonly UserAction[]): Promise<void> {
  run.do(actions)
  await settle(run)
}

async function press(run: Run): Promise<void> {
  run.next()
  await settle(run)
}

/** Lets time pass without doing what the step asks for. */
async function wait(run: Run, ms: number): Promise<void> {
  for (const end = run.playhead.at + ms; run.playhead.at < end;) {
    run.playhead.next(true)
    await settle(run)
  }
}

/** The actions of the tool with this label, with these nodes selected. */
function tool({ playhead }: Run, label: string, ...nodes: readonly NodeId[]): readonly UserAction[] {
  const { ofBoats, ofAll } = toolsFor(playhead.frame, new Set(nodes))
  return [...ofBoats, ...ofAll].find((one) => one.label === label)?.actions ?? []
}

function isOnEveryList({ nodes, edits }: ClusterFrame): boolean {
  return nodes.every((node) => node.state === 'up' && edits.every((edit) => knowsCommitted(node, edit)))
}

/** Texts about the present, and what must be on screen with them. */
const CLAIMS: readonly (readonly [RegExp, (frame: ClusterFrame) => boolean])[] = [
  [/^Two leaders/, ({ nodes }) => nodes.filter(({ role, state }) => role === 'leader' && state === 'up').length === 2],
  [/still needs three of five/, ({ nodes }) => nodes.every(({ voters }) => voters.length === 5)],
  [
    /is not: 2 of 5/,
    ({ edits }) =>
      edits
        .map(({ agreed }) => Number(agreed))
        .toSorted((a, b) => a - b)
        .join() === '0,1',
  ],
  [/on every list|have the item, too/, isOnEveryList],
  [/is a server: it is always on, and leads/, (frame) => leaderIn(frame)?.id === 'pharos'],
]

/** Presses Next until the guide has nothing more to say, and checks its claims on the way. Returns its last text. */
async function finish(run: Run): Promise<string> {
  for (let presses = 0; presses < PRESSES_MAX; presses++) {
    const { text, isLast } = run.chapter
    for (const [claim, isTrue] of CLAIMS) if (claim.test(text)) expect(isTrue(run.playhead.frame), text).toBe(true)
    expect(text).not.toMatch(/undefined|Nobody|“”|(“\w+”).*\1/)
    if (isLast || CHANGED.test(text)) return text
    await press(run)
  }
  throw new Error(`The step does not end: ${run.chapter.text}`)
}

/** Uses tools one after the other. Each is given as its label and the selected nodes, as in `Crash: ana ben`. */
async function use(run: Run, tools: string): Promise<void> {
  for (const one of tools.split(', ')) {
    const [label = '', nodes = ''] = one.split(': ')
    const actions = tool(run, label, ...nodes.split(' '))
    expect(actions, one).not.toEqual([])
    await act(run, actions)
  }
}

test.each([
  ['snapshot/4', 'Crash: ana, Restart: eve'],
  ['cut-in-two/2', 'Crash: ana'],
  ['leader-gone', 'Leave: dov eve'],
  ['cut-in-two/4', 'Crash: eve'],
  ['snapshot/2', 'Crash: ana'],
  ['leader-gone', 'Crash: ana ben'],
  ['one-edit', 'Add an item: ana'],
  ['cut-in-two/3', 'Add an item: ana ben'],
  ['kept-list', 'Pause: pharos'],
  ['election', 'Crash: ana ben chi dov eve'],
])(
  'at %s, the guide says at once that the run has changed, and offers no step’s button, after %s',
  async (link, tools) => {
    const run = await open(link)
    await use(run, tools)
    for (let presses = 0; presses < 5; presses++) {
      expect([run.chapter.text, run.offers]).toEqual([expect.stringMatching(CHANGED), []])
      await press(run)
    }
    run.close()
  },
)

test.each([
  ['one-edit', 'Add an item: eve'],
  ['leader-gone', 'Pause: ana'],
  ['leader-gone', 'Leave: ana'],
  ['leader-gone', 'Partition: ana'],
  ['leader-gone', 'Partition: ben chi dov eve'],
  ['cut-in-two', 'Partition: ana eve'],
  ['cut-in-two', 'Partition: ben dov eve'],
  ['cut-in-two/3', 'Add an item: ben'],
  ['cut-in-two/3', 'Add an item: eve, Add an item: ana'],
  ['snapshot/2', 'Add an item: ben'],
  ['snapshot/2', 'Add an item: ben chi dov'],
  ['snapshot/3', 'Add an item: chi'],
  ['kept-list/4', 'Resume: ben'],
])('at %s, the scenario goes on to its end after the user does what it asks with %s', async (link, tools) => {
  for (const rules of ['paper', 'ours'] as const) {
    const run = await open(link, rules)
    await use(run, tools)
    expect(await finish(run), rules).not.toMatch(CHANGED)
    run.close()
  }
})

test('the guide stops saying “Two leaders” when check-quorum makes the old one step down', async () => {
  const run = await open('cut-in-two/3', 'ours')
  while (run.playhead.frame.nodes.filter(({ role }) => role === 'leader').length === 2) await wait(run, 1)
  expect(run.chapter.text).toMatch(CHANGED)
  run.close()
})

test('the cut-in-two scenario tells the discarded entry of “Kite” from the one that is committed', async () => {
  const run = await open('cut-in-two/6')
  expect(run.chapter.text).toMatch(/^The old entry for “Kite” was never committed.* a new entry\.$/)
  await finish(run)
  const sentences = run.playhead.sentences.flatMap(({ text }) => /\w+ discards.*/.exec(text) ?? [])
  expect(sentences).toHaveLength(2)
  for (const text of sentences) expect(text).toMatch(/its old, uncommitted copy of “Kite”\. .* a new entry\./)
  run.close()
})

const TOOLS = [
  'Partition',
  'Cut a link',
  'Pause',
  'Resume',
  'Slow down',
  'Crash',
  'Restart',
  'Leave',
  'Add an item',
  'Drop messages',
  'Repair all',
]

/** The tools that a step's text may ask for, by its number. Whether it does depends on the selected nodes. */
const INVITED: { readonly [id in Scenario['id']]?: Readonly<Record<number, readonly string[]>> } = {
  'one-edit': { 1: ['Add an item'] },
  'leader-gone': { 1: ['Crash', 'Pause', 'Leave', 'Partition'], 4: ['Restart'] },
  'cut-in-two': { 1: ['Partition'], 3: ['Add an item'], 4: ['Repair all'] },
  'log-repair': { 3: ['Repair all'] },
  membership: { 6: ['Leave'] },
  snapshot: { 1: ['Crash'], 2: ['Add an item'], 3: ['Add an item'], 4: ['Restart'] },
  // A phone falls asleep some time after Pause, and may be asked to by then.
  'kept-list': { 1: ['Pause'], 2: ['Pause'], 3: ['Add an item', 'Pause'], 4: ['Resume', 'Pause'], 5: ['Pause'] },
}

/** The tool's actions on a random selection. Empty if it cannot be used now. */
function randomUse(run: Run, label: string, prng: Prng): readonly UserAction[] {
  const ids = run.playhead.frame.nodes.map(({ id }) => id)
  const selections = Array.from({ length: 2 ** ids.length }, (_, bits) => ids.filter((_id, k) => (bits >> k) & 1))
  const uses = selections.map((nodes) => tool(run, label, ...nodes)).filter((actions) => actions.length > 0)
  return uses.length === 0 ? [] : uses[prng.below(uses.length)]!
}

test.each(SCENARIOS.map((scenario) => [scenario.id, scenario] as const))(
  `after any tool at any step of %s, the guide makes no claim, Next goes on, and a new run ends as usual (seed ${SEED})`,
  async (id, { steps, isOnlyOnPaper }) => {
    const prng = new Prng(SEED, id)
    for (let step = 1; step <= steps.length; step++) {
      const rules = isOnlyOnPaper === true || prng.chance(0.5) ? 'paper' : 'ours'
      const run = await open(`${id}/${step}`, rules)
      const { at, stop } = run.playhead
      const { text } = run.chapter
      for (const label of TOOLS) {
        // Going back, and acting there, replaces the previous tool's actions.
        run.playhead.go(at)
        while (run.playhead.stop > stop) run.playhead.back()
        const actions = randomUse(run, label, prng)
        const what = `step ${step}, ${rules}: ${JSON.stringify(actions)}`
        expect(run.chapter.text, what).toBe(text)
        if (actions.length === 0) continue
        await act(run, actions)
        if (INVITED[id]?.[step]?.includes(label) === true) {
          await finish(run)
          continue
        }
        for (let presses = 0; presses < 3; presses++) {
          expect(run.chapter.text, what).toMatch(step === steps.length ? FREE : CHANGED)
          expect([run.offers, run.question, run.verdict, run.chapter.inspect], what).toEqual([[], null, null, null])
          const before = run.playhead.at
          await press(run)
          expect(run.playhead.at, what).toBeGreaterThan(before)
        }
      }
      run.close()
    }
    const again = await open(id)
    while (!again.chapter.isLast) {
      const { nth, offers } = again.chapter
      if (offers.length > 0) await wait(again, prng.between(0, 400))
      for (let presses = 0; presses < PRESSES_MAX && again.chapter.nth === nth; presses++) await press(again)
      expect(again.chapter.nth, again.chapter.text).toBeGreaterThan(nth)
    }
    expect(await finish(again)).not.toMatch(FREE)
    again.close()
  },
)
