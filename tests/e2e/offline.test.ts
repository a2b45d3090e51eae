/** The page opens without its server, and takes edits. */
import { afterAll, expect, test } from 'vitest'
import { AWAY, offlineStage, stored } from '../support/offline-environment.ts'
import { builtPage } from '../support/site.ts'

const { stage, serve } = offlineStage()
afterAll(() => stage.close())

test('the page opens without its server, by the link of a list and at the front, in any language, and sends edits later, once', () =>
  stage.play(async (scene) => {
    scene.expectTrouble(AWAY)
    const [first, other] = await scene.cluster(['A', 'B'], 'Trip')
    await first!.add('Tent')
    await scene.agree()
    await stored(first!)
    await first!.close()
    await serve(null)
    const again = await scene.open('A', 'A3', first!.link)
    await again.page.getByRole('checkbox', { name: 'Tent' }).waitFor()
    await again.add('Rope')
    await again.page.evaluate(() => localStorage.setItem('flotilla-language', 'de'))
    const front = await scene.open('A', 'A4')
    await front.page.getByRole('link', { name: 'Trip' }).waitFor()
    await front.page.getByRole('heading', { name: 'Listen in diesem Browser' }).waitFor()
    await front.close()
    expect(await again.pendingCount()).toBe(1)
    await serve(await builtPage())
    expect(await scene.agree([again, other!])).toEqual(['Tent', 'Rope'])
  }))
