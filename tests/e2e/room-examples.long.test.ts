/** The example apps that `npm start` serves, driven through their user interfaces. */
import type { Page } from 'playwright-core'
import { afterAll, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

/** Opens an example in one browser, and its link in another one. */
async function openInTwoBrowsers(file: string): Promise<readonly [Page, Page]> {
  const { url } = await environment.site()
  const open = async (machine: string, link: string): Promise<Page> => {
    const page = await (await environment.machine(machine)).context.newPage()
    page.on('pageerror', (error) => problems.push(String(error)))
    page.on('console', (message) => message.type() === 'error' && problems.push(message.text()))
    await page.goto(link)
    return page
  }
  const first = await open('A', `${url}examples/${file}`)
  await first.waitForURL(/#[\w-]{22}$/)
  const second = await open('B', first.url())
  await second.getByText('Looking for the others').waitFor({ state: 'hidden' })
  return [first, second]
}
const problems: string[] = []

const goOnButton = (page: Page) => page.getByRole('button', { name: 'Go on without those who left' })

/** A closing leader hands over only to a voter, which a guest becomes after a moment. Otherwise the guest has to decide. */
const goOnWhenAsked = (page: Page) => page.addLocatorHandler(goOnButton(page), (button) => button.click())

test('seats example: a user who picks a taken seat is told who took it first', async () => {
  const [ada, ben] = await openInTwoBrowsers('seats.html')
  await ada.getByLabel('Your name').fill('Ada')
  await ben.getByLabel('Your name').fill('Ben')
  await ada.getByText('Here: you, Ben').waitFor()
  await ada.getByRole('button', { name: '7', exact: true }).click()
  await ben.getByRole('button', { name: 'Ada', exact: true }).click()
  await ben.getByText('Ada was first.').waitFor()
  await ada.getByRole('button', { name: 'Ada', exact: true }).click()
  await ada.getByText('Seat 7 is free again.').waitFor()
  expect(problems).toEqual([])
})

test('buzzer example: the quiz continues after the user who asked closes their tab', async () => {
  const [ada, ben] = await openInTwoBrowsers('buzzer.html')
  await ben.getByRole('button', { name: 'I know it' }).click()
  await ben.getByText('Nobody has asked yet.').waitFor()
  await ben.getByLabel('Your name').fill('Ben')
  await ada.getByLabel('Question').fill('What floats?')
  await ada.getByRole('button', { name: 'Ask' }).click()
  await ben.getByRole('heading', { name: 'What floats?' }).waitFor()
  await ben.getByRole('button', { name: 'I know it' }).click()
  await ben.getByText('You were first').waitFor()
  await ada.getByRole('button', { name: 'The answer is right' }).click()
  await ben.getByText('Ben: 1').waitFor()
  await goOnWhenAsked(ben)
  await ada.close()
  await ben.getByLabel('Question').fill('What sinks?')
  await ben.getByRole('button', { name: 'Ask' }).click()
  await ben.getByRole('heading', { name: 'What sinks?' }).waitFor()
  expect(await ben.getByRole('status').textContent()).toBe('')
  expect(problems).toEqual([])
})

test("four in a row example: a move counts although the other player's tab closes at the same moment", async () => {
  const [ada, ben] = await openInTwoBrowsers('four.html')
  const cell = (page: Page, column: number, row: number) => page.getByRole('button', { name: `Column ${column}, row ${row}` })
  await cell(ada, 1, 1).click()
  await ben.getByText('○ is next.').waitFor()
  await goOnWhenAsked(ben)
  // The other tab closes before it can acknowledge the move.
  await Promise.all([cell(ben, 2, 1).click(), ada.close()])
  await ben.getByText('● is next.').waitFor()
  const back = await (await environment.machine('A')).context.newPage()
  await back.goto(ben.url())
  await back.getByText('● is next.').waitFor()
  await cell(back, 1, 2).click()
  await ben.getByText('○ is next.').waitFor()
  expect(await cell(ben, 1, 2).textContent()).toBe('●')
  expect(problems).toEqual([])
})

test('buzzer example: after the leader crashes, nobody is told that they were first until a player decides to go on', async () => {
  const [ada, ben] = await openInTwoBrowsers('buzzer.html')
  await ada.getByLabel('Question').fill('What floats?')
  await ada.getByRole('button', { name: 'Ask' }).click()
  await ben.getByRole('heading', { name: 'What floats?' }).waitFor()
  const devtools = await ada.context().newCDPSession(ada)
  const crashed = ada.waitForEvent('crash')
  void devtools.send('Page.crash').catch(() => {})
  await crashed
  await ben.getByRole('button', { name: 'I know it' }).click()
  await goOnButton(ben).waitFor()
  expect(await ben.getByRole('status').textContent()).toBe('')
  await goOnButton(ben).click()
  // The question may have expired meanwhile.
  await ben.getByText(/You were first|Too late/).waitFor()
  await ada.close()
})

test.each(['seats', 'buzzer', 'four'])('%s example: a link to a room with no members online tells the user what to do', async (name) => {
  const { url } = await environment.site()
  const page = await (await environment.machine('B')).context.newPage()
  await page.goto(`${url}examples/${name}.html#AAECAwQFBgcICQoLDA0ODw`)
  expect(await page.getByRole('status').textContent()).toContain('ask whoever sent the link to open it')
  await page.close()
})
