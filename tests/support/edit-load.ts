/** A continuous edit load, for tests in which tabs close or crash. */
import { expect } from 'vitest'
import type { Scenario } from './environment.ts'
import type { Tab } from './tab.ts'

/** Asserts that every edit that a tab saw as agreed is in the list, and that no item appears twice. */
export function expectNothingLost(texts: readonly string[], tabs: readonly Tab[]): void {
  expect(new Set(texts).size).toBe(texts.length)
  const agreed = tabs.flatMap((tab) => tab.agreed)
  expect(agreed.length).toBeGreaterThan(0)
  expect(agreed.filter((text) => !texts.includes(text))).toEqual([])
}

export async function startEditLoad(scenario: Scenario, tabs: readonly Tab[]): Promise<void> {
  for (const tab of tabs) await tab.startLoad(tab.name)
  await untilLoadProgresses(scenario, tabs)
}

/** Waits until each of these tabs has five more of its edits agreed. */
export async function untilLoadProgresses(scenario: Scenario, tabs: readonly Tab[]): Promise<void> {
  const before = tabs.map((tab) => tab.agreed.length)
  await scenario.until(`edits of ${tabs.map((tab) => tab.name).join()} are agreed`, () =>
    Promise.resolve(tabs.every((tab, i) => tab.agreed.length >= before[i]! + 5)),
  )
}
