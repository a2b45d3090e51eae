/** The option `keeper` in real pages: in several calls of one page, and in an upgrade. */
import { afterAll, expect, test } from 'vitest'
import { RoomEnvironment, SEATS, settled, until } from '../support/room-tab.ts'

const rooms = new RoomEnvironment()
afterAll(() => rooms.close())

const SCREEN = `{ ...${SEATS}, me: undefined, keeper: true }`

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
