/** Where the option `keeper` has no effect, the console says why. */
import { expect, onTestFinished, test, vi } from 'vitest'
import { KeeperOption } from '../../library/room/keeper-option.ts'
import type { Locks } from '../../shared/supervisor/ports.ts'

const node = { server: 'http://localhost/flotilla/', ports: { locks: {} as Locks } }
const page = { ...node, isPage: true }

test.each([
  ['in a page makes it a screen', page, { keeper: true }, 'keeping', []],
  ['may be false', page, { keeper: false }, undefined, []],
  [
    'warns in a page without storage',
    { ...page, ports: { locks: null } },
    { keeper: true },
    'keeping',
    ['cannot store'],
  ],
  ['warns in Node without a folder', node, { keeper: true }, undefined, ['`folder`']],
  ["may be 'server'", page, { keeper: 'server' as const }, undefined, []],
  [
    "'server' warns beside a folder",
    node,
    { keeper: 'server' as const, folder: 'room' },
    undefined,
    ['one of the two'],
  ],
  ['is suggested to a page that has a folder', page, { folder: 'room' }, undefined, ["With `keeper: 'server'`"]],
  ['changes nothing in Node with a folder', node, { keeper: true, folder: 'room' }, undefined, []],
])('O22: `keeper` %s', (_, environment, given, state, warnings) => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  const options = { start: {}, commands: {}, ...given }
  const keeper = new KeeperOption(environment, options, () => {})
  keeper.add({}, options)
  expect(keeper.state()).toBe(state)
  expect(warn.mock.calls.flat()).toEqual(warnings.map((text) => expect.stringContaining(text)))
})
