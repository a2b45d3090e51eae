/**
 * A tab that opened the page by plain http from another machine is a guest. It can read and edit, but neither votes nor
 * stores.
 */
import { afterAll, expect, test } from 'vitest'
import { startChromium } from '../support/browser.ts'
import { serveSite } from '../support/site.ts'
import { TestEnvironment } from '../support/environment.ts'

// Browsers treat localhost as a secure context by name. Under any other host name, the same http server is insecure.
const ELSEWHERE = 'flotilla.test'
const environment = new TestEnvironment(serveSite, () =>
  startChromium({ args: [`--host-resolver-rules=MAP ${ELSEWHERE} 127.0.0.1`] }),
)
afterAll(() => environment.close())

function fromElsewhere(link: string): string {
  const url = new URL(link)
  url.hostname = ELSEWHERE
  return url.href
}

test('a guest reads and edits the list, shows a notice, never votes, and replaces its old learner after a reload', () =>
  environment.play(async (scenario) => {
    const voter = await scenario.createList('A', 'A1', 'Potluck')
    await voter.add('Bread')
    const guest = await scenario.open('B', 'guest', fromElsewhere(voter.link))
    expect(await guest.page.evaluate(() => [isSecureContext, 'locks' in navigator])).toEqual([false, false])
    await scenario.until('the guest is a learner', async () => {
      const { learners, voters } = (await voter.status())!
      const { id } = (await guest.status())!
      return id !== null && learners.includes(id) && !voters.includes(id)
    })
    await guest.notice('This page forgets the list when you close it').waitFor()
    await guest.add('Cake')
    expect((await scenario.agree()).toSorted()).toEqual(['Bread', 'Cake'])

    const before = (await guest.status())!.id
    await guest.reload()
    await scenario.until('a new learner has replaced the old one', async () => {
      const { learners, voters } = (await voter.status())!
      const { id } = (await guest.status())!
      return id !== null && id !== before && learners.length === 1 && learners[0] === id && voters.length === 1
    })
    expect((await scenario.agree()).toSorted()).toEqual(['Bread', 'Cake'])

    // The voter alone is a majority, with or without the guest.
    await guest.crash()
    await voter.add('Salad')
    expect(await scenario.agree([voter])).toHaveLength(3)
  }))

test('creating a list over plain http fails with an explanation', () =>
  environment.play(async (scenario) => {
    const guest = await scenario.open('B', 'guest', fromElsewhere(scenario.url))
    await guest.createList('Potluck')
    await guest.page.getByRole('alert').filter({ hasText: 'Lists cannot be created without HTTPS' }).waitFor()
    expect(await guest.status()).toBeNull()
  }))
