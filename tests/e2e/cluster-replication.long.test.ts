/** Several tabs, on one machine and on two, find each other, vote, and keep one list. */
import { afterAll, describe, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

describe('two tabs of one machine and one of another', () => {
  test('concurrent edits from three tabs reach every tab exactly once and in the same order', () =>
    environment.play(async (scenario) => {
      const tabs = await scenario.cluster(['A', 'A', 'B'], 'Potluck')
      const bulk = (tab: Tab): readonly string[] => Array.from({ length: 20 }, (_, i) => `${tab.name} bulk ${i + 1}`)
      const typed = (tab: Tab): readonly string[] => [1, 2].map((n) => `${tab.name} typed ${n}`)
      await Promise.all([
        ...tabs.map((tab) => tab.addAll(bulk(tab))),
        (async () => {
          // Each window has one keyboard, so one tab types after the other, while all tabs send many edits.
          for (const i of [0, 1]) for (const tab of tabs) await tab.add(typed(tab)[i]!)
        })(),
      ])
      const texts = await scenario.agree()
      expect(texts.toSorted()).toEqual(tabs.flatMap((tab) => [...bulk(tab), ...typed(tab)]).toSorted())
      for (const tab of tabs) expect(texts.filter((text) => text.startsWith(`${tab.name} bulk`))).toEqual(bulk(tab))

      const [one, two] = [tabs[0]!, tabs[2]!]
      const [first, second] = [texts[0]!, texts[1]!]
      await Promise.all([one.check(first), two.edit(second, 'Soup'), tabs[1]!.rename('Garden potluck')])
      await scenario.until('every tab shows the check, the edit and the name', async () => {
        const all = await Promise.all(tabs.map((tab) => tab.items()))
        const named = await Promise.all(tabs.map((tab) => tab.page.title()))
        return (
          all.every((items) => items[0]!.done && items[1]!.text === 'Soup') &&
          named.every((title) => title.startsWith('Garden potluck'))
        )
      })
      await scenario.agree()
    }))
})

test('every tab emits `received` for an edit before it emits `agreed`', () =>
  environment.play(async (scenario) => {
    const tabs = await scenario.cluster(['A', 'A', 'B'], 'Told')
    const eventLogs = await Promise.all(
      tabs.map((tab) =>
        tab.page.evaluateHandle(() => {
          const events: string[] = []
          window.flotilla.subscribe((event) => event.type !== 'changed' && events.push(`${event.type} ${event.id}`))
          return events
        }),
      ),
    )
    const ids = await Promise.all(
      tabs.map((tab) =>
        tab.page.evaluate(async () => {
          const result = await window.flotilla.add('told')
          return result.ok ? result.id! : result.reason
        }),
      ),
    )
    await scenario.agree()
    const expected = ids.flatMap((id) => [`received ${id}`, `agreed ${id}`])
    for (const events of eventLogs) {
      const emitted = await events.jsonValue()
      expect(emitted.toSorted()).toEqual(expected.toSorted())
      for (const id of ids) expect(emitted.indexOf(`received ${id}`)).toBeLessThan(emitted.indexOf(`agreed ${id}`))
    }
  }))
