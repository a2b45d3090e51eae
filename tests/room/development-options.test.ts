/** Invalid options of `attachSignaling`, of the Vite plug-in and of `as` in Node. */
import { createServer } from 'node:http'
import { expect, test } from 'vitest'
import { openRoom } from '../../library/room/open-in-node.ts'
import flotilla from '../../library/vite.ts'
import { attachSignaling } from '../../server/attach.ts'

test('attachSignaling rejects ICE servers with which no tab could join', () => {
  for (const ice of [
    [{ urls: 'turn:localhost' }],
    [{ urls: 'localhost' }],
    Array.from({ length: 9 }, () => ({ urls: 'stun:localhost' })),
  ]) {
    expect(() => attachSignaling(createServer(), { ice })).toThrow('`ice` must be an array')
  }
})

test('the Vite plug-in rejects players that would not be separate persons', () => {
  for (const players of [['Ada', 'Ada'], [''], 4 as never]) {
    expect(() => flotilla({ players })).toThrow('`players` must be an array')
  }
})

test('in Node, openRoom rejects `as` together with a folder', async () => {
  await expect(
    openRoom({ start: {}, commands: {}, link: 'http://localhost/', folder: 'unused', as: 'ben' }),
  ).rejects.toThrow('the `folder` is the person')
})

test.each([
  ['nuxt:import-protection', 1],
  ['vitest', 0],
])('in middleware mode beside the plug-in %s, the Vite plug-in gives %i warnings about signaling', (name, count) => {
  const warnings: string[] = []
  const config = { plugins: [{ name }], logger: { warn: (text: string) => warnings.push(text) } }
  const configure = flotilla({ players: [] }).configureServer as (server: unknown) => void
  configure({ httpServer: null, config })
  expect(warnings).toEqual(Array(count).fill(expect.stringContaining('attachSignaling')))
})
