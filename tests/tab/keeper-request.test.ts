/** What the page says about the copy on the server. */
import { afterAll, beforeEach, expect, test, vi } from 'vitest'
import { OnServer } from '../../client/tab/keeper-request.ts'
import type { KeepStatus, SignalingRefusal } from '../../shared/signaling.ts'

beforeEach(() => void vi.stubGlobal('isSecureContext', true))
afterAll(() => vi.unstubAllGlobals())

const phone = { id: 'tab', device: 'phone', reach: 'up', role: 'follower', voter: false }
const keeper = { id: '00000000aa', device: 'server', reach: 'up', role: 'leader', voter: true }
const missing = { ...keeper, id: 'old node', reach: 'lost', role: 'follower' }

function pageWith(keepStatus: KeepStatus) {
  const server = { keepStatus, refusal: null as SignalingRefusal | null }
  const status = { peers: [{ tab: keeper.id, nodes: ['node'] }], majority: true, signaling: 'up' as 'up' | 'down' }
  const request = (keeps: boolean) =>
    vi.fn<(nodes: readonly string[]) => Promise<SignalingRefusal | null>>(async () => {
      if (server.refusal === null) server.keepStatus = { keeps, decidedAt: 1 }
      return server.refusal
    })
  const requests = { keep: request(true), stop: request(false), isRecovering: false }
  const copy = new OnServer({ server, client: { status }, requests, changed() {} })
  const shown = (...tabs: Parameters<OnServer['look']>[0]) => copy.look(tabs, true)?.is
  return { server, status, requests, copy, shown }
}

test('K10: whoever asks while nobody has the list sees that the server will keep it, and can take that back', async () => {
  const { server, copy } = pageWith({ keeps: false })
  expect(copy.look([], false)).toEqual({ is: 'off', problem: null })
  await copy.ask(true)
  expect(copy.look([], false)).toEqual({ is: 'on', problem: null })
  await copy.ask(false)
  expect(copy.look([], false)).toEqual({ is: 'off', problem: null })
  server.refusal = 'not-stored'
  await copy.ask(true)
  expect(copy.look([], false)).toEqual({ is: 'off', problem: 'failed' })
  await copy.ask(false)
  expect(copy.look([], false)).toEqual({ is: 'off', problem: 'notDeleted' })
})

test('K10: whoever has the list sees that the server gets it, until the server could go on alone', async () => {
  const { copy, shown } = pageWith({ keeps: false })
  await copy.ask(true)
  const leader = { ...phone, role: 'leader', voter: true }
  expect(shown(leader)).toBe('coming')
  expect(shown(leader, { ...keeper, role: 'follower', voter: false })).toBe('coming')
  expect(shown(leader, { ...keeper, role: 'follower' })).toBe('coming')
  expect(shown({ ...phone, voter: true }, keeper)).toBe('coming')
  expect(shown(phone, keeper)).toBe('on')
})

test('K12: the page says that the server lacks a list that waits for a keeper, and Keep gives that keeper up', async () => {
  const { status, requests, copy, shown } = pageWith({ keeps: false })
  status.majority = false
  expect(shown(phone, { ...missing, device: 'phone' })).toBe('off')
  expect(shown(phone, missing, { ...missing, id: 'other node', device: 'phone' })).toBe('lost')
  await copy.ask(true)
  expect(requests.keep).toHaveBeenCalledWith([missing.id])
})

test('K10: the page tells a keeper without a majority and a keeper that is away from one that is getting the list', () => {
  const { status, shown } = pageWith({ keeps: true, decidedAt: 1 })
  status.majority = false
  expect(shown(phone, { ...keeper, role: 'follower', voter: false }, missing)).toBe('stuck')
  expect(shown(phone, missing)).toBe('away')
})

test('K12: Stop gives up the nodes of connected and missing keepers, and the page shows the hand-over', async () => {
  const { requests, copy, shown } = pageWith({ keeps: true, decidedAt: 1 })
  shown(phone, keeper, missing)
  await copy.ask(false)
  expect(requests.stop).toHaveBeenCalledWith([missing.id, 'node'])
  expect(shown(phone, keeper)).toBe('going')
})

test('K10: a keeper on another computer is not shown as this server', () => {
  const remote = { ...keeper, id: '00000000ffffaa' }
  expect(pageWith({ keeps: false }).shown(phone, remote)).toBe('off')
  expect(pageWith({}).shown(phone, remote)).toBeUndefined()
})

test('K10: a page on plain http offers no Stop, which would send the link in the clear', () => {
  vi.stubGlobal('isSecureContext', false)
  expect(pageWith({ keeps: true }).copy.look([phone, keeper], true)).toEqual({ is: 'on', problem: null, isReadOnly: true })
})
