/** Concurrent takes of the same item in real browsers. */
import { afterAll, expect, test } from 'vitest'
import { RecordedTakes } from '../support/recorded-takes.ts'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

test('C19: when three tabs race to take 25 items, the recorded history is linearizable', () =>
  environment.play(async (scenario) => {
    const tabs = await scenario.cluster(['A', 'A', 'B'], 'Who brings what')
    await tabs[0]!.addAll(Array.from({ length: 25 }, (_, n) => `Thing ${n + 1}`))
    await scenario.agree()
    const items = await tabs[0]!.items()
    const recorded = new RecordedTakes()
    await recorded.watch(tabs)
    await Promise.all(
      tabs.map((tab, nth) =>
        recorded.run(
          tab,
          items.map(({ id }) => id),
          nth,
        ),
      ),
    )
    await scenario.agree()
    expect(recorded.history(items).check()).toBeNull()
    const first = recorded.takes.filter(
      ({ command }) => command.type === 'take' && command.taken && command.from === null,
    )
    expect(first).toHaveLength(3 * items.length)
    // Many takes must have failed, or the tabs did not really race.
    expect(first.filter(({ result }) => !result.ok).length).toBeGreaterThan(items.length / 2)
  }))

test('when three users take an item at once, one gets it and the others see who was first', () =>
  environment.play(async (scenario) => {
    const tabs = (await scenario.cluster(['A', 'B', 'C'], 'Camping')) as [Tab, Tab, Tab]
    await tabs[0].add('Tent')
    await scenario.agree()
    await scenario.settled(tabs)
    // Without the partition, one take could reach a page and remove its button before that is clicked.
    for (const tab of tabs) await tab.cut(tabs.filter((other) => other !== tab))
    for (const tab of tabs) {
      await tab.page.getByRole('button', { name: 'I’m on it: Tent' }).dispatchEvent('click')
      await expect.poll(() => tab.pendingCount()).toBe(1)
    }
    for (const tab of tabs) await tab.heal()
    await scenario.agree()
    let holders: readonly Tab[] = []
    await scenario.until('each page says who has it', async () => {
      const isMine = await Promise.all(
        tabs.map((tab) => tab.row('Tent').getByRole('button', { name: 'Unassign: Tent' }).count()),
      )
      const noticeCounts = await Promise.all(
        tabs.map((tab) =>
          tab
            .row('Tent')
            .getByText(/ was first and is on “Tent”$/)
            .count(),
        ),
      )
      holders = tabs.filter((_, nth) => isMine[nth] === 1)
      return isMine.every((count, nth) => count !== noticeCounts[nth])
    })
    expect(holders).toHaveLength(1)
    const [holder, others] = [holders[0]!, tabs.filter((tab) => tab !== holders[0])]

    await holder.press('Tent', 't')
    for (const other of others) {
      await other.page
        .getByText(/ is no longer on “Tent”$/)
        .first()
        .waitFor()
    }
    await others[0]!.press('Tent', 't')
    await others[0]!.row('Tent').getByText('You’re on it').waitFor()
    await holder
      .row('Tent')
      .getByText(/ is on it$/)
      .waitFor()
  }))
