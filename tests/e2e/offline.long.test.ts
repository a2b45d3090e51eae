/** The page opens and accepts edits while its server is down. */
import { afterAll, expect, test } from 'vitest'
import { SERVER_DOWN_ERRORS, offlineEnvironment, untilPageCached } from '../support/offline-environment.ts'
import { builtPage } from '../support/site.ts'

const { environment, serve } = offlineEnvironment()
afterAll(() => environment.close())

test('with the server down, a list and the front page open in any language, and offline edits are later agreed exactly once', () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(SERVER_DOWN_ERRORS)
    const [first, other] = await scenario.cluster(['A', 'B'], 'Trip')
    await first!.add('Tent')
    await scenario.agree()
    await untilPageCached(first!)
    await first!.close()
    await serve(null)
    const again = await scenario.open('A', 'A3', first!.link)
    await again.page.getByRole('checkbox', { name: 'Tent' }).waitFor()
    await again.add('Rope')
    await again.page.evaluate(() => localStorage.setItem('flotilla-language', 'de'))
    const front = await scenario.open('A', 'A4')
    await front.page.getByRole('link', { name: 'Trip' }).waitFor()
    await front.page.getByRole('heading', { name: 'Listen in diesem Browser' }).waitFor()
    await front.close()
    expect(await again.pendingCount()).toBe(1)
    await serve(await builtPage())
    expect(await scenario.agree([again, other!])).toEqual(['Tent', 'Rope'])
  }))
