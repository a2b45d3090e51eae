/** A browser that the others need is lost, for good or for long. A person decides, and the list goes on under the same link. */
import { afterAll, expect, test } from 'vitest'
import { goOn, untilAgreed } from '../support/force-new-cluster.ts'
import { killMachine } from '../support/kill.ts'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

test('G2 to G9: one press and both edit; the lost browser comes back, what only it had comes in once, and what met is listed', () =>
  environment.play(async (scenario) => {
    const [ana, ben] = await scenario.cluster(['A', 'B'], 'Two people')
    const { link } = ben!
    await ana!.add('Tent')
    await scenario.agree()
    // With the second edit, the other browser stores that the first is agreed. Of the last edit it may not know that after a crash.
    await ana!.add('Pegs')
    await scenario.agree()
    await scenario.until('the device in hand leads', async () => (await ana!.status())!.role === 'leader')
    await killMachine(await environment.machine('B'))
    await ana!.add('Stove')
    await ana!.edit('Tent', 'Large tent')
    await untilAgreed(scenario, ana!, 'Stove', 'Large tent')
    await killMachine(await environment.machine('A'))

    await environment.restart('B')
    const again = await scenario.open('B', 'B3', link)
    await again.add('Rope')
    await again.edit('Tent', 'Small tent')
    await goOn(again)
    await untilAgreed(scenario, again, 'Rope', 'Small tent')
    const chi = await scenario.open('C', 'C4', link)
    await scenario.until('the newcomer sees the list', async () => (await chi.shown()).length === 3)
    await chi.add('Lamp')
    expect([...(await scenario.agree([again, chi]))].toSorted()).toEqual(['Lamp', 'Pegs', 'Rope', 'Small tent'])

    await environment.restart('A')
    const back = await scenario.open('A', 'A5', link)
    const all = ['Lamp', 'Pegs', 'Rope', 'Small tent', 'Stove']
    for (const tab of [again, chi, back]) await untilAgreed(scenario, tab, ...all)
    expect([...(await scenario.agree([again, chi, back]))].toSorted()).toEqual(all)
    // These words are kept until somebody decides.
    await back.row('Small tent').getByText('“Large tent”').waitFor()
    await back.reload()
    await back.row('Small tent').getByRole('button', { name: 'Use that' }).click()
    await untilAgreed(scenario, again, 'Large tent')
  }))
