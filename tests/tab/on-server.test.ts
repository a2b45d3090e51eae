/** What the page says about the copy on the server. */
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { OnServer } from '../../client/tab/on-server.ts'
import type { SignalingRefusal } from '../../shared/signaling.ts'

beforeAll(() => vi.stubGlobal('isSecureContext', true))
afterAll(() => vi.unstubAllGlobals())

test('K10: whoever asks while nobody has the list sees that the server will keep it, and can take that back', async () => {
  let refusal: SignalingRefusal | null = null
  const copy = new OnServer({ keeps: false, keep: async () => refusal }, 'secret', () => {})
  expect(copy.look([], false)).toEqual({ is: 'off', problem: null })
  await copy.ask(true)
  expect(copy.look([], false)).toEqual({ is: 'on', problem: null })
  await copy.ask(false)
  expect(copy.look([], false)).toEqual({ is: 'off', problem: null })
  refusal = 'not-stored'
  await copy.ask(true)
  expect(copy.look([], false)).toEqual({ is: 'off', problem: 'failed' })
})

test('K10: whoever has the list sees that the server gets it, until the server could go on alone', async () => {
  const [server, tab] = [
    { device: 'server', reach: 'up' },
    { device: 'phone', reach: 'up' },
  ]
  const copy = new OnServer({ keeps: false, keep: async () => null }, 'secret', () => {})
  await copy.ask(true)
  const said = (...tabs: Parameters<OnServer['look']>[0]) => copy.look(tabs, true)!.is
  const leader = { ...tab, role: 'leader', voter: true }
  expect(said(leader)).toBe('coming')
  expect(said(leader, { ...server, role: 'follower', voter: false })).toBe('coming')
  expect(said(leader, { ...server, role: 'follower', voter: true })).toBe('coming')
  const leads = { ...server, role: 'leader', voter: true }
  expect(said({ ...tab, role: 'follower', voter: true }, leads)).toBe('coming')
  expect(said({ ...tab, role: 'follower', voter: false }, leads)).toBe('on')
})
