/** The keeper's status on the page, and the Keep and Stop buttons. */
import { afterAll, beforeEach, expect, test, vi } from 'vitest'
import { KeeperMemory } from '../../client/tab/keeper-memory.ts'
import { KeeperControl } from '../../client/tab/keeper-request.ts'
import { stopKeeping } from '../../client/tab/leave-list.ts'
import type { StopFailure } from '../../shared/keeper/keep-requests.ts'
import type { KeepFailure, KeepStatus } from '../../shared/signaling.ts'

beforeEach(() => void vi.stubGlobal('isSecureContext', true))
afterAll(() => vi.unstubAllGlobals())

const phone = { id: 'tab', device: 'phone', reach: 'up', role: 'follower', voter: false }
const keeper = { id: '00000000aa', device: 'server', reach: 'up', role: 'leader', voter: true }
const missing = { ...keeper, id: 'old node', reach: 'lost', role: 'follower' }

function pageWith(keepStatus: KeepStatus) {
  const server = { keepStatus, refusal: null as KeepFailure | null }
  const status = { peers: [{ tab: keeper.id, nodes: ['node'] }], majority: true, signaling: 'up' as 'up' | 'down' }
  const request = (keeps: boolean) =>
    vi.fn<(nodes: readonly string[]) => Promise<KeepFailure | null>>(async () => {
      if (server.refusal === null) server.keepStatus = { keeps, decidedAt: 1 }
      return server.refusal
    })
  const stop = vi.fn<(nodes: readonly string[]) => Promise<StopFailure | null>>(request(false))
  const requests = { keep: request(true), stop, isRecovering: false, needsConfirmation: false, cancelStop() {} }
  const log = { state: null }
  const memory = new KeeperMemory('room')
  const copy = new KeeperControl({ server, client: { status }, requests, memory, log, changed() {} })
  const shown = (...tabs: Parameters<KeeperControl['update']>[0]) => copy.update(tabs, true)?.is
  return { server, status, requests, copy, shown }
}

test('K10: in a tab without the list, Keep and Stop switch the status at once, and refusals are shown as problems', async () => {
  const { server, copy } = pageWith({ keeps: false })
  expect(copy.update([], false)).toEqual({ is: 'off', problem: null })
  await copy.request(true)
  expect(copy.update([], false)).toEqual({ is: 'on', problem: null })
  await copy.request(false)
  expect(copy.update([], false)).toEqual({ is: 'off', problem: null })
  server.refusal = 'not-stored'
  await copy.request(true)
  expect(copy.update([], false)).toEqual({ is: 'off', problem: 'failed' })
  await copy.request(false)
  expect(copy.update([], false)).toEqual({ is: 'off', problem: 'notDeleted' })
})

test.each([
  ['too-many-lists', 'full'],
  ['too-many-new-lists', 'tooManyNew'],
] as const)('K10: a Keep that is refused as %s is shown as the problem %s', async (refusal, problem) => {
  const { server, copy } = pageWith({ keeps: false })
  server.refusal = refusal
  await copy.request(true)
  expect(copy.update([], false)).toEqual({ is: 'off', problem })
})

test('K10: after Keep, the status is coming until the keeper leads and could commit alone', async () => {
  const { copy, shown } = pageWith({ keeps: false })
  await copy.request(true)
  const leader = { ...phone, role: 'leader', voter: true }
  expect(shown(leader)).toBe('coming')
  expect(shown(leader, { ...keeper, role: 'follower', voter: false })).toBe('coming')
  expect(shown(leader, { ...keeper, role: 'follower' })).toBe('coming')
  expect(shown({ ...phone, voter: true }, keeper)).toBe('coming')
  expect(shown(phone, keeper)).toBe('on')
})

test('K12: the status is lost if the list waits for a keeper that the server no longer has, and Keep gives that keeper up', async () => {
  const { status, requests, copy, shown } = pageWith({ keeps: false })
  status.majority = false
  expect(shown(phone, { ...missing, device: 'phone' })).toBe('off')
  expect(shown(phone, missing, { ...missing, id: 'other node', device: 'phone' })).toBe('lost')
  await copy.request(true)
  expect(requests.keep).toHaveBeenCalledWith([missing.id], { isEncrypted: false, isLogUnreadable: false })
})

test('K10: the status is stuck for a connected keeper without a majority, and away for a disconnected one', () => {
  const { status, shown } = pageWith({ keeps: true, decidedAt: 1 })
  status.majority = false
  expect(shown(phone, { ...keeper, role: 'follower', voter: false }, missing)).toBe('stuck')
  expect(shown(phone, missing)).toBe('away')
})

test('K12: Stop gives up the nodes of connected and missing keepers, and the status is going during the hand-over', async () => {
  const { requests, copy, shown } = pageWith({ keeps: true, decidedAt: 1 })
  shown(phone, keeper, missing)
  await copy.request(false)
  expect(requests.stop).toHaveBeenCalledWith([missing.id, 'node'], { isConfirmed: false })
  expect(shown(phone, keeper)).toBe('going')
})

test.each(['confirms', 'cancels', 'finds the list stopped'])(
  'a Stop that might erase an agreed edit needs confirmation until the user %s',
  async (end) => {
    const { server, requests, copy } = pageWith({ keeps: true, decidedAt: 1 })
    requests.stop.mockResolvedValueOnce('not-current')
    await copy.request(false)
    expect(copy.update([phone, keeper], true)).toEqual({ is: 'on', problem: null, needsConfirmation: true })
    if (end === 'confirms') await copy.stop(true)
    else if (end === 'cancels') copy.cancelStop()
    else server.keepStatus = { keeps: false, decidedAt: 2 }
    expect(copy.update([phone, keeper], true)).toEqual({ is: end === 'cancels' ? 'on' : 'going', problem: null })
  },
)

test("Forget tries to fetch the server's edits, and then deletes its copy as the question has said", async () => {
  const { requests, copy } = pageWith({ keeps: true, decidedAt: 1 })
  requests.stop.mockResolvedValueOnce('not-current')
  expect(await stopKeeping(copy)).toBe(true)
  expect(requests.stop.mock.calls).toEqual([false, true].map((isConfirmed) => [[], { isConfirmed }]))
})

test('K10: a keeper on another computer is not shown as this server', () => {
  const remote = { ...keeper, id: '00000000ffffaa' }
  expect(pageWith({ keeps: false }).shown(phone, remote)).toBe('off')
  expect(pageWith({}).shown(phone, remote)).toBeUndefined()
})

test('K10: a page on plain http offers no Stop, which would send the secret unencrypted', () => {
  vi.stubGlobal('isSecureContext', false)
  expect(pageWith({ keeps: true }).copy.update([phone, keeper], true)).toEqual({
    is: 'on',
    problem: null,
    isReadOnly: true,
  })
})

test('K10: while the server is unreachable, neither Keep nor Stop is offered, and a kept list is still shown as kept', () => {
  for (const keeps of [true, false]) {
    const { status, copy } = pageWith({ keeps, decidedAt: 1 })
    copy.update([phone], true)
    status.signaling = 'down'
    expect(copy.update([phone], true)).toEqual({ is: keeps ? 'away' : 'unreachable', problem: null, isReadOnly: true })
    expect([copy.memory.isKept, copy.canRequest]).toEqual([keeps, false])
  }
})

const encrypted = { ...keeper, id: '00000000ffffee' }
const HELD = { decidedAt: 1, store: { keeps: true, keeper: encrypted.id } }

test("K45, K48: an encrypted keeper is on once it votes alone, and is still recognized during Stop's handover", async () => {
  const { status, requests, copy, shown } = pageWith(HELD)
  status.peers = [{ tab: encrypted.id, nodes: ['node'] }]
  const voter = { ...phone, voter: true }
  expect(shown(voter, voter, encrypted)).toBe('coming')
  expect(shown(phone, encrypted)).toBe('on')
  await copy.request(false)
  expect(requests.stop).toHaveBeenCalledWith(['node'], { isConfirmed: false })
  expect([shown(phone, encrypted), copy.privacy]).toEqual(['going', { isEncrypted: true, isLinkKnown: false }])
})

test.each([keeper.id, '00000000ffffaa'])(
  'the page promises no privacy while the readable keeper %s is connected',
  (tab) => {
    const { status, copy, shown } = pageWith(HELD)
    status.peers = [{ tab, nodes: ['node'] }]
    shown(phone)
    expect(copy.privacy.isLinkKnown).toBe(true)
  },
)

test('the page promises no privacy for a link that the server kept readable before', () => {
  const { server, status, copy, shown } = pageWith({ keeps: true })
  status.peers = []
  shown(phone)
  server.keepStatus = HELD
  shown(phone)
  expect(copy.privacy).toEqual({ isEncrypted: true, isLinkKnown: true })
})

test('a new encrypted keeper is coming until it has led, and stays on through later elections', () => {
  const { server, shown } = pageWith({ keeps: false, store: { keeps: false } })
  shown(phone)
  server.keepStatus = HELD
  const roles = ['candidate', 'leader', 'candidate']
  expect(roles.map((role) => shown(phone, { ...encrypted, role }))).toEqual(['coming', 'on', 'on'])
})
