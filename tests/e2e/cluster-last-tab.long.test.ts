/** Tabs close or crash until one or none is left. The remaining tabs detect the loss and keep working. */
import { afterAll, describe, expect, test } from 'vitest'
import { expectNothingLost, untilLoadProgresses, startEditLoad } from '../support/edit-load.ts'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

test('E26, K6: tabs of the same browser detect a crashed tab through its Web Lock, other browsers through the signaling server', () =>
  environment.play(async (scenario) => {
    // Playwright cannot expose its first function in a browser in which a page has crashed, so the other tests use a
    // different browser.
    const [dying, near, far] = await scenario.cluster(['C', 'C', 'D'], 'Heard of')
    await scenario.settled([dying!, near!, far!])
    const { id } = (await dying!.status())!
    const recordings = await Promise.all(
      [near!, far!].map((tab) =>
        tab.page.evaluateHandle(() => {
          const hints: string[] = []
          window.flotilla.transitions((seen) => {
            if (seen.type !== 'stepped') return
            for (const input of seen.inputs) {
              if (input.type === 'gone') hints.push(`${input.nodes.join()} ${input.isCertain}`)
            }
          })
          return hints
        }),
      ),
    )
    await dying!.crash()
    const hints = (): Promise<readonly string[][]> => Promise.all(recordings.map((one) => one.jsonValue()))
    await scenario.until('both tabs have detected the crash', async () => {
      const [byLock, byServer] = await hints()
      return byLock!.includes(`${id} true`) && byServer!.includes(`${id} false`)
    })
    expect((await hints())[1]).not.toContain(`${id} true`)
    // The leader may be the crashed tab's node, if the other tab of that browser has adopted it.
    await scenario.until('both follow a leader', async () => {
      const [one, other] = await Promise.all([near!, far!].map((tab) => tab.status()))
      return one!.leader !== null && one!.leader === other!.leader && one!.majority
    })
  }))

describe('the last tab', () => {
  test('when all other tabs close at once, the remaining tab agrees edits alone and loses nothing', () =>
    environment.play(async (scenario) => {
      const tabs = await scenario.cluster(['A', 'A', 'A'], 'Last one')
      await startEditLoad(scenario, tabs)
      const stays = tabs[1]!
      await Promise.all(tabs.filter((tab) => tab !== stays).map((tab) => tab.close()))
      await untilLoadProgresses(scenario, [stays])
      await stays.stopLoad()
      await stays.add('by hand')
      await scenario.until('the edit is agreed', async () =>
        (await stays.items()).some(({ text }) => text === 'by hand'),
      )
      expectNothingLost(await scenario.agree([stays]), tabs)
    }))

  test('after all tabs close one by one, a new tab has the complete list and can edit it', () =>
    environment.play(async (scenario) => {
      const tabs = await scenario.cluster(['A', 'A', 'A'], 'All closed')
      const { link } = tabs[0]!
      await startEditLoad(scenario, tabs)
      for (const tab of tabs) await tab.close()
      const again = await scenario.open('A', 'again', link)
      await again.add('by hand')
      await scenario.until('the edit is agreed', async () =>
        (await again.items()).some(({ text }) => text === 'by hand'),
      )
      expectNothingLost(await scenario.agree([again]), tabs)
    }))
})
