/** Two people with one browser each. The one that leads goes on when the other is gone for good. */
import { rm } from 'node:fs/promises'
import { afterAll, expect, test } from 'vitest'
import { killMachine } from '../support/kill.ts'
import { Stage } from '../support/environment.ts'

const stage = new Stage()
afterAll(() => stage.close())

test('A7, E19: the other browser is killed and its profile deleted: edits are agreed again, and a newcomer can edit, too', () =>
  stage.play(async (scene) => {
    const [ana, ben] = await scene.cluster(['A', 'B'], 'Two people')
    await ana!.add('Tent')
    await scene.agree()
    // Of two tabs, the one that edited last leads (L13).
    await scene.until('the device in hand leads', async () => (await ana!.status())!.role === 'leader')

    const machine = await stage.machine('B')
    await killMachine(machine)
    await rm(machine.profile, { recursive: true, force: true, maxRetries: 10 })
    await ana!.add('Stove')
    await scene.until('it is agreed', async () => (await ana!.items()).some(({ text }) => text === 'Stove'))
    expect((await ana!.status())!.voters).toEqual([(await ana!.status())!.id])

    const again = await scene.open('C', 'C3', ben!.link)
    await scene.until('the newcomer sees the list', async () => (await again.shown()).length === 2)
    await again.add('Rope')
    expect(await scene.agree([ana!, again])).toEqual(['Tent', 'Stove', 'Rope'])
  }))

test('K7: who forgets a list that went on without the others leaves it first: they can edit it', () =>
  stage.play(async (scene) => {
    const [ana, ben] = await scene.cluster(['D', 'E'], 'Garden work')
    const { link } = ben!
    await ana!.add('Rake')
    await scene.agree()
    // Ben closes first, so only Ana's browser can agree on anything.
    await ben!.close()
    await ana!.add('Spade')
    await scene.until('she goes on alone', async () => (await ana!.items()).length === 2)
    const front = await scene.open('D', 'D3')
    await ana!.close()

    const again = await scene.open('E', 'E4', link)
    await front.page.reload()
    await front.page.getByRole('link', { name: /Garden work/ }).hover()
    await front.page.getByRole('button', { name: 'Actions for Garden work' }).click()
    await front.page.getByRole('menuitem', { name: 'Forget…' }).click()
    await front.page.getByRole('button', { name: 'Forget', exact: true }).click()
    await front.page.getByRole('link', { name: /Garden work/ }).waitFor({ state: 'detached' })

    await again.add('Seeds')
    await scene.until('it is agreed', async () => (await again.items()).length === 3)
    await scene.until('nothing of it is left in the browser that forgot it', async () =>
      front.page.evaluate(async () => (await indexedDB.databases()).length > 0 && (await navigator.locks.query()).held?.length === 0),
    )
    expect((await again.shown()).map(({ text }) => text).toSorted()).toEqual(['Rake', 'Seeds', 'Spade'])
  }))
