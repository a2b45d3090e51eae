/** A newcomer's first commands in an app with `onPeople`, with the built room.js in real browsers. */
import { expect, onTestFinished, test } from 'vitest'
import { RoomEnvironment, settled } from '../support/room-tab.ts'

const GAME = `{
  start: { players: {} },
  onPeople(state, people) { for (const { id } of people) state.players[id] ??= { points: 0 } },
  commands: { readPoints: (state) => state.player.points },
}`

test('O24: under a reloaded leader, a newcomer opens the room as a player, and its errors have a cause', async () => {
  const environment = new RoomEnvironment()
  onTestFinished(() => environment.close())
  const [ada, { page }] = [await environment.open('A', 'Ada', '', GAME), await environment.open('B', 'Ben')]
  const { link } = await ada.view()
  const join = (name: string): Promise<unknown> =>
    page.evaluate(
      `openRoom({ ...${GAME}, link: '${link}', as: '${name}' }).then((room) => (window.game = room).state.players[room.me.id])`,
    )
  expect(await join('Ben')).toEqual({ points: 0 })
  await settled([ada], { voters: 2 })
  await page.evaluate('game.leave()')
  await settled([ada], { voters: 1 })
  await ada.page.reload()
  await ada.page.evaluate('opened.then((room) => room.do.readPoints()).catch(() => {})')
  expect(await join('Cy')).toEqual({ points: 0 })
  expect(await page.evaluate('game.do.readPoints().catch((error) => error.cause.stack)')).toMatch(
    /^TypeError.*\n.*readPoints/,
  )
})
