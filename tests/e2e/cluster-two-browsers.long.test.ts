/** Clusters of two browsers. The leader continues alone when the other browser is permanently gone. */
import { rm } from 'node:fs/promises'
import { afterAll, expect, test } from 'vitest'
import { killMachine } from '../support/kill.ts'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

test('A7, E19: when the follower of two browsers is killed and its profile deleted, the leader agrees edits again and a newcomer can edit', () =>
  environment.play(async (scenario) => {
    const [ana, ben] = await scenario.cluster(['A', 'B'], 'Two people')
    await ana!.add('Tent')
    await scenario.agree()
    // Of two tabs, the one that edited last leads (L13).
    await scenario.until('the tab that edited last is leader', async () => (await ana!.status())!.role === 'leader')

    const machine = await environment.machine('B')
    await killMachine(machine)
    await rm(machine.profile, { recursive: true, force: true, maxRetries: 10 })
    await ana!.add('Stove')
    await scenario.until('the edit is agreed', async () => (await ana!.items()).some(({ text }) => text === 'Stove'))
    expect((await ana!.status())!.voters).toEqual([(await ana!.status())!.id])

    const again = await scenario.open('C', 'C3', ben!.link)
    await scenario.until('the newcomer sees the list', async () => (await again.shown()).length === 2)
    await again.add('Rope')
    expect(await scenario.agree([ana!, again])).toEqual(['Tent', 'Stove', 'Rope'])
  }))

test('K7: a browser that is the only voter leaves the cluster before it forgets the list, so the other browser can still edit', () =>
  environment.play(async (scenario) => {
    const [ana, ben] = await scenario.cluster(['D', 'E'], 'Garden work')
    const { link } = ben!
    await ana!.add('Rake')
    await scenario.agree()
    // Ben closes first, so only Ana's browser can agree on anything.
    await ben!.close()
    await ana!.add('Spade')
    await scenario.until('Ana agrees edits alone', async () => (await ana!.items()).length === 2)
    const front = await scenario.open('D', 'D3')
    await ana!.close()

    const again = await scenario.open('E', 'E4', link)
    await front.page.reload()
    await front.page.getByRole('link', { name: /Garden work/ }).hover()
    await front.page.getByRole('button', { name: 'Actions for Garden work' }).click()
    await front.page.getByRole('menuitem', { name: 'Forget…' }).click()
    await front.page.getByRole('button', { name: 'Forget', exact: true }).click()
    await front.page.getByRole('link', { name: /Garden work/ }).waitFor({ state: 'detached' })

    await again.add('Seeds')
    await scenario.until('the edit is agreed', async () => (await again.items()).length === 3)
    await scenario.until('the browser that forgot the list holds no locks', async () =>
      front.page.evaluate(async () => (await indexedDB.databases()).length > 0 && (await navigator.locks.query()).held?.length === 0),
    )
    expect((await again.shown()).map(({ text }) => text).toSorted()).toEqual(['Rake', 'Seeds', 'Spade'])
  }))
