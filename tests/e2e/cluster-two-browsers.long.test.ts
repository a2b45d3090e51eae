/** A cluster of two browsers, one of which forgets the list. */
import { afterAll, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

test('K7: a browser that is the only voter leaves the cluster before it forgets the list, so the other browser can still edit', () =>
  environment.play(async (scenario) => {
    const [ana, ben] = await scenario.cluster(['A', 'B'], 'Garden work')
    const { link } = ben!
    await ana!.add('Rake')
    await scenario.agree()
    await scenario.settled([ana!, ben!])
    // Ben closes first, so only Ana's browser can agree on anything.
    await ben!.close()
    await ana!.add('Spade')
    await scenario.until('Ana agrees edits alone', async () => (await ana!.items()).length === 2)
    const front = await scenario.open('A', 'A3')
    await ana!.close()

    const again = await scenario.open('B', 'B4', link)
    await front.page.reload()
    await front.page.getByRole('link', { name: /Garden work/ }).hover()
    await front.page.getByRole('button', { name: 'Actions for Garden work' }).click()
    await front.page.getByRole('menuitem', { name: 'Forget…' }).click()
    await front.page.getByRole('button', { name: 'Forget', exact: true }).click()
    await front.page.getByRole('link', { name: /Garden work/ }).waitFor({ state: 'detached' })

    await again.add('Seeds')
    await scenario.until('the edit is agreed', async () => (await again.items()).length === 3)
    await scenario.until('the browser that forgot the list holds no locks', async () =>
      front.page.evaluate(
        async () => (await indexedDB.databases()).length > 0 && (await navigator.locks.query()).held?.length === 0,
      ),
    )
    // The page renders after the replica has applied.
    const texts = async () => (await again.shown()).map(({ text }) => text).toSorted()
    await expect.poll(texts).toEqual(['Rake', 'Seeds', 'Spade'])
  }))
