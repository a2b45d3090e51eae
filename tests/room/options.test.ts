/** Wrong options of the functions of rooms. */
import { createServer } from 'node:http'
import { expect, test } from 'vitest'
import { countPending, deleteRoom, forgetRoom, openRoom, readRoom } from '../../library/room/open-in-node.ts'
import { checkOptions } from '../../library/room/options.ts'
import { testRoom } from '../../library/test.ts'
import { COUNTER } from './meshed-rooms.ts'
import { serveAttached, warnings } from './node-server.ts'

const link = `http://localhost/#${'A'.repeat(22)}`

test.each<[object, string]>([
  [{ keeper: 'Server' }, '`keeper` must be'],
  [{ keeper: 'true' }, '`keeper` must be'],
  [{ person: { id: 'u-42' } }, '`person` must be'],
  [{ create: 'true' }, '`create` must be'],
  [{ early() {} }, '`early` must be'],
  [{ onMessage: 'beep' }, '`onMessage` must be'],
  [{ onRefused: {} }, '`onRefused` must be'],
  [{ me: 'Ada' }, '`me` must be'],
  [{ keep: 'server' }, 'no option `keep`. Did you mean `keeper`?'],
  [{ verison: 2 }, 'no option `verison`. Did you mean `version`?'],
  [{ onmessage() {} }, 'Did you mean `onMessage`?'],
  [{ timer: {} }, 'Did you mean `timers`?'],
])('O41a: openRoom, readRoom and testRoom refuse %o with "%s"', async (wrong, message) => {
  const { signaling: server } = await serveAttached({})
  const options = { ...COUNTER, link, server, ...wrong }
  expect(() => testRoom(options)).toThrow(message)
  await expect(readRoom(options)).rejects.toThrow(message)
  await expect(openRoom(options)).rejects.toThrow(message)
})

test.each<[string, unknown, string]>([
  ['as', 7, '`as` must be'],
  ['As', 'ben', 'Did you mean `as`?'],
  ['folder', true, '`folder` must be'],
  ['foldr', 'rooms', 'Did you mean `folder`?'],
  ['server', createServer(), '`server` must be'],
  ['sever', 'http://localhost/', 'Did you mean `server`?'],
  ['version', '2', '`version` must be'],
])('O41a: every function that takes a link refuses a wrong `%s`', async (name, value, message) => {
  const served = (await serveAttached({})).link + new URL(link).hash
  const calls: ((options: never) => Promise<unknown>)[] = [countPending, forgetRoom, deleteRoom, readRoom, openRoom]
  for (const call of calls) {
    await expect(call({ ...COUNTER, link: served, [name]: value } as never)).rejects.toThrow(message)
  }
})

test("O41b: an app's own fields only get a warning from openRoom, and none from forgetRoom", async () => {
  const warned = warnings()
  checkOptions({ ...COUNTER, stats: {}, title: 'Quiz', onMessage: false, keeper: null, person: null } as never)
  expect(await forgetRoom({ link, title: 'Quiz', created: 2030, kept: true } as never)).toBe(true)
  expect(warned()).toEqual([expect.stringContaining('`stats`'), expect.stringContaining('`title`')])
})

test('O41a: testRoom names an unknown option of its own', () => {
  expect(() => testRoom({ start: {}, commands: {} }, { start: {} } as never)).toThrow('testRoom has no option `start`')
})
