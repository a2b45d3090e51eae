/** Checks that every recording that the page saves opens again, unchanged. */
import { expect, expectTypeOf, test } from 'vitest'
import {
  anonymizeRecording,
  readRecording,
  writeRecording,
  type ParsedRecording,
} from '../../../client/visualizer/playback/recording-file.ts'
import { findSeed } from '../../../client/visualizer/practice/find-seed.ts'
import { SCENARIOS } from '../../../client/visualizer/practice/scenarios.ts'
import { recordPractice } from '../../../client/visualizer/practice/simulation.ts'
import { SavedSource } from '../../../client/visualizer/saved.ts'
import type { NodeId } from '../../../shared/raft/types.ts'
import type { Recording, UserAction } from '../../../shared/trace/types.ts'
import { readFixture } from '../../support/released.ts'
import { SimTabs } from '../live/fixture.ts'
import { readAlong } from '../live/panel-checks.ts'

/** Makes every field required, because a type is assignable to one that lacks its optional fields. */
type Complete<T> = T extends readonly (infer Item)[]
  ? readonly Complete<Item>[]
  : T extends object
    ? { readonly [Key in keyof T]-?: Complete<T[Key]> }
    : T

// `npm run check` fails here if the type has a field or a variant that the reader would refuse.
expectTypeOf<Complete<Recording>>().toExtend<Complete<ParsedRecording>>()
expectTypeOf<Complete<ParsedRecording>>().toExtend<Complete<Recording>>()

const ACTION_GAP_MS = 80

function everyAction([first, second, ...others]: readonly NodeId[]): readonly UserAction[] {
  const [one, other] = [first!, second!]
  return Object.values({
    add: { do: 'add', node: other, text: 'Rope' },
    slow: { do: 'slow', node: other, by: 100 },
    lose: { do: 'lose', share: 1 / 3 },
    cut: { do: 'cut', some: [one, other], others },
    pause: { do: 'pause', node: other },
    crash: { do: 'crash', node: one },
    mend: { do: 'mend' },
    resume: { do: 'resume', node: other },
    open: { do: 'open', node: one },
    leave: { do: 'leave', node: other },
  } satisfies Record<UserAction['do'], UserAction>)
}

/** Opens the text as the page does, and expects this recording with something to narrate. */
function expectToOpen(text: string, recording: unknown): void {
  const opened = readRecording(text)
  if (!opened.ok) throw new Error(opened.why)
  expect(opened.recording).toEqual(recording)
  expect(new SavedSource(opened.recording).sentences.length).toBeGreaterThan(1)
}

test.each(SCENARIOS)('a recording of the scenario $id opens after every kind of action', async (scenario) => {
  // Our rules send more kinds of messages.
  const rules = scenario.isOnlyOnPaper === true ? 'paper' : 'ours'
  const { practice, at } = (await findSeed(scenario, rules))!
  const { crew } = await recordPractice(practice, 0)
  const scriptEnds = Math.max(at, ...practice.actions.map((action) => action.at))
  const actions = everyAction(crew.map(({ node }) => node)).map((action, nth) => ({
    at: scriptEnds + (nth + 1) * ACTION_GAP_MS,
    action,
  }))
  const recording = await recordPractice(
    { ...practice, actions: [...practice.actions, ...actions] },
    actions.at(-1)!.at + 500,
  )
  expectToOpen(writeRecording(recording), recording)
})

test("a recording of a list's tabs opens after every kind of action, a crash and a new tab", async () => {
  const tabs = await SimTabs.open(1, 4)
  const leader = tabs.leader!
  const { real: collector } = readAlong(tabs.pages.find((page) => page !== leader.page)!)
  for (const action of everyAction(tabs.pages.flatMap(({ nodes }) => nodes.map(({ id }) => id)))) {
    await tabs.pass(ACTION_GAP_MS)
    collector.do([action])
  }
  leader.page.crash()
  tabs.cluster.openTab(tabs.cluster.newMachine(), null)
  await tabs.pass(2_500)
  collector.close()
  const recording = anonymizeRecording(collector.timeline.timeline.recording)
  expect(recording.crew).toHaveLength(5)
  expectToOpen(writeRecording(recording), recording)
})

test.each(['figure-8', 'log-repair'])('the recording of the scenario %s that 1.2.0 saved opens whole', (id) => {
  const file = readFixture(`recording-${id}`) as object
  expectToOpen(JSON.stringify(file), { ...file, version: 1 })
})
