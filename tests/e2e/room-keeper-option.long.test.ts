/**
 * The option `keeper` in real pages: with phones of 0.4.0, in several calls of one page, and in an upgrade.
 */
import { afterAll, expect, test } from 'vitest'
import { IS_RELEASE_RUN } from '../support/release-cases.ts'
import { unpackReleasedPrograms } from '../support/released-programs.ts'
import { RoomEnvironment, SEATS, settled, until, type RoomTab } from '../support/room-tab.ts'

const released = unpackReleasedPrograms('0.4.0')
const rooms = new RoomEnvironment()
afterAll(() => rooms.close().finally(() => released.remove()))

const SCREEN = `{ ...${SEATS}, me: undefined, keeper: true }`
const namesIn = async (tab: RoomTab): Promise<readonly string[]> =>
  (await tab.view()).people.map(({ name }) => name).toSorted()

async function openReleased(name: string, link: string): Promise<RoomTab> {
  await (
    await rooms.machine(name)
  ).context.route('**/room.js', (route) => route.fulfill({ path: released.roomLibrary }))
  return rooms.open(name, name, link)
}

if (IS_RELEASE_RUN) {
  test('O22: phones of 0.4.0 hand over to a screen, follow it through a reload, and go on after its `leave()`', async () => {
    const ada = await openReleased('ada', '')
    const { link } = await ada.view()
    const ben = await openReleased('ben', link)
    await settled([ada, ben], { voters: 2 })
    const screen = await rooms.open('screen', 'screen', link, SCREEN)
    await settled([ada, ben, screen], { voters: 1 })
    expect(await ada.do('where')).toBe('screen')
    for (const tab of [ada, screen]) await expect.poll(() => namesIn(tab)).toEqual(['ada', 'ben'])

    await screen.page.reload()
    expect([await ada.do('count'), await ben.do('count')]).toEqual([1, 2])
    await screen.page.evaluate('opened.then((room) => room.leave())')
    expect(await ben.do('count')).toBe(3)
    await Promise.all([ada, ben, screen].map(({ page }) => page.close()))
  })
}

test('O22: a page is the keeper until the room object with the option leaves, whatever its other calls say', async () => {
  const page = await rooms.open('screen', 'screen')
  const cy = await rooms.open('cy', 'cy', (await page.view()).link)
  await settled([page, cy], { voters: 2 })
  await page.page.evaluate(
    `openRoom(${SCREEN}).then((room) => { window.keeper = room; return openRoom(${SEATS}) }).then(() => {})`,
  )
  await settled([page, cy], { voters: 1 })
  await page.page.evaluate('keeper.leave()')
  await settled([page, cy], { voters: 2 })
})

test('O22: a screen hands over to a phone with a newer version of the app, and leads again once it has that version', async () => {
  const screen = await rooms.open('screen', 'screen', '', SCREEN)
  const cy = await rooms.open('cy', 'cy', (await screen.view()).link, `{ ...${SEATS}, version: 2 }`)
  expect(await cy.do('where')).toBe('cy')
  expect((await screen.view()).waiting).toEqual({ for: 'reload' })
  await screen.page.evaluate(`openRoom({ ...${SCREEN}, version: 2 }).then(() => {})`)
  await until('the screen leads', async () => (await cy.do('where')) === 'screen')
})

if (IS_RELEASE_RUN) {
  test('O4b: a phone of 0.4.0 continues beside a screen whose upgrade throws', async () => {
    const dee = await openReleased('dee', '')
    const broken = `{ ...${SCREEN}, version: 2, upgrade() { throw new Error('No tags') } }`
    const screen = await rooms.open('screen', 'screen', (await dee.view()).link, broken)
    await settled([dee, screen], { voters: 2 })
    expect(await screen.do('count')).toContain('No tags')
    expect([await dee.do('where'), await dee.do('count'), (await dee.view()).waiting]).toEqual(['dee', 1, null])
  })
}
