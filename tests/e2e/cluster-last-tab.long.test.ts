/** Tabs close or crash until one is left, or none. The others are told, and whoever is there goes on. */
import { afterAll, describe, expect, test } from 'vitest'
import { expectNothingLost, goOn, pouring } from '../support/edit-load.ts'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

test('E26, K6: when a tab dies, its neighbours learn it from its lock, and other browsers from the signaling server', () =>
  environment.play(async (scenario) => {
    // Playwright cannot expose its first function in a browser in which a page has crashed, so the other scenes have another browser.
    const [dying, near, far] = await scenario.cluster(['C', 'C', 'D'], 'Heard of')
    const { id } = (await dying!.status())!
    const heard = await Promise.all(
      [near!, far!].map((tab) =>
        tab.page.evaluateHandle(() => {
          const words: string[] = []
          window.flotilla.transitions((seen) => {
            if (seen.type !== 'stepped') return
            for (const input of seen.inputs) if (input.type === 'gone') words.push(`${input.nodes.join()} ${input.isCertain}`)
          })
          return words
        }),
      ),
    )
    await dying!.crash()
    const words = (): Promise<readonly string[][]> => Promise.all(heard.map((one) => one.jsonValue()))
    await scenario.until('both have heard of it', async () => {
      const [byLock, byServer] = await words()
      return byLock!.includes(`${id} true`) && byServer!.includes(`${id} false`)
    })
    expect((await words())[1]).not.toContain(`${id} true`)
    // The leader may be the node of the dead tab, if its neighbour has taken it over beside its own.
    await scenario.until('both follow a leader', async () => {
      const [one, other] = await Promise.all([near!, far!].map((tab) => tab.status()))
      return one!.leader !== null && one!.leader === other!.leader && one!.majority
    })
  }))

describe('the last tab', () => {
  test('the others are closed at once: the one that stays is soon editable by itself', () =>
    environment.play(async (scenario) => {
      const tabs = await scenario.cluster(['A', 'A', 'A', 'A'], 'Last one')
      await pouring(scenario, tabs)
      const stays = tabs.find((tab) => tab !== tabs[0])!
      await Promise.all(tabs.filter((tab) => tab !== stays).map((tab) => tab.close()))
      await goOn(scenario, [stays])
      await stays.stopPouring()
      await stays.add('by hand')
      await scenario.until('the edit is agreed', async () => (await stays.items()).some(({ text }) => text === 'by hand'))
      expectNothingLost(await scenario.agree([stays]), tabs)
    }))

  test.each([
    ['first to last', [0, 1, 2]],
    ['last to first', [2, 1, 0]],
    ['the middle one first', [1, 0, 2]],
  ] as const)('all closed, %s, and one opened: the list is complete and editable', (_, order) =>
    environment.play(async (scenario) => {
      const tabs = await scenario.cluster(['A', 'A', 'A'], 'All closed')
      const { link } = tabs[0]!
      await pouring(scenario, tabs)
      for (const i of order) await tabs[i]!.close()
      const again = await scenario.open('A', 'again', link)
      await again.add('by hand')
      await scenario.until('the edit is agreed', async () => (await again.items()).some(({ text }) => text === 'by hand'))
      expectNothingLost(await scenario.agree([again]), tabs)
    }),
  )
})
