/** What a page sends to a server whose status may be false, and what it shows while an encrypted keeper is missing. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { LazyKeeper, loadTabKeeper } from '../../client/tab/lazy-keeper.ts'
import { ServerLink } from '../../client/tab/server-link.ts'
import { MemoryRegistry } from '../../shared/adapters/memory-storage.ts'
import { randomId } from '../../shared/adapters/random-id.ts'
import { FINAL_STOP } from '../../shared/keeper/decision.ts'
import { storeKeyOf } from '../../shared/keeper/encrypted/keys.ts'
import { LOG_BYTES_MAX, type StoreRequest } from '../../shared/keeper/encrypted/protocol.ts'
import { encodeLogRecord } from '../../shared/keeper/encrypted/records.ts'
import type { KeepRequest, KeepStatus } from '../../shared/signaling.ts'
import { putFact } from '../../shared/supervisor/records.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { createSecret } from '../../shared/wire/share-link.ts'
import { fakeStorage } from '../support/fake-storage.ts'
import { MemoryClock } from '../support/memory-clock.ts'

const SECRET = createSecret(new Uint8Array(16).fill(1))
const OLD_SECRET = createSecret(new Uint8Array(16).fill(2))
const { room } = keysOf(SECRET)
const UNKEPT = { keeps: false, store: { keeps: false } }
const ENCRYPTED = { decidedAt: 5, store: { keeps: true } }
const READABLE_WITHOUT_STORE = { keeps: true, decidedAt: 5 }
const ONLY_ENCRYPTED = { store: { keeps: false, onlyEncrypted: true } } as const
const HELD: object = { ok: false, refusal: 'held' }
const MISSING_KEEPER = { id: 'node', device: 'server', reach: 'lost', role: 'follower', voter: true }

beforeEach(() => {
  vi.stubGlobal('isSecureContext', true)
  vi.stubGlobal('localStorage', fakeStorage())
  vi.stubGlobal('location', { hostname: 'example.org' })
  vi.stubGlobal('document', Object.assign(new EventTarget(), { visibilityState: 'visible' }))
})
afterEach(() => vi.unstubAllGlobals())

const grantOf = (bytes: Uint8Array): object => ({
  ok: true,
  tabs: [],
  size: bytes.length,
  offset: 0,
  bytes,
  now: Date.now(),
  maxSize: LOG_BYTES_MAX,
})

/** A leaderless page. Its server accepts every decision, and answers `acquire` with `grant`. */
async function openPage(keepStatus: KeepStatus, { registry = new MemoryRegistry(), grant = HELD } = {}) {
  const clock = new MemoryClock()
  const withSecret: KeepRequest[] = []
  const byToken: StoreRequest[] = []
  const peers: { tab: string; nodes: string[]; hello: { exposed?: boolean } }[] = []
  const mesh = {
    keepStatus,
    onKeepStatus() {},
    async keep(request: KeepRequest) {
      withSecret.push(request)
      return null
    },
    store: {
      holder: null,
      async request(request: StoreRequest) {
        if (request.type === 'keep' || request.type === 'stop') byToken.push(request)
        return request.type === 'acquire' ? grant : { ok: true }
      },
    },
  }
  const client = {
    status: { tab: 'tab', peers, majority: false, signaling: 'up', pending: 0 },
    host: {
      main: null,
      routes: { peers },
      options: { votes: true, proposals: { confirmResultsIf: () => false } },
      resendHello: vi.fn<() => void>(),
    },
    read: async () => {},
    link: { isReplaced: false, handleServerReport: (): boolean => (client.link.isReplaced = true) },
  }
  const link = new ServerLink({ registry, clock, randomId }, SECRET)
  const control = link.connect(mesh as never, client as never, () => {})
  const shown = () => control.update([MISSING_KEEPER], true)
  const report = (status: KeepStatus): Promise<void> => {
    mesh.keepStatus = status
    mesh.onKeepStatus()
    return vi.dynamicImportSettled()
  }
  await vi.dynamicImportSettled()
  shown()
  return { link, clock, mesh, client, control, peers, withSecret, byToken, shown, report }
}

test.each([
  ['has never seen the list', async () => {}],
  ['has seen it encrypted', () => openPage(ENCRYPTED)],
  [
    'has kept it readable and then seen it encrypted',
    async () => {
      await (await openPage(UNKEPT)).control.request(true)
      await openPage(ENCRYPTED)
    },
  ],
])(
  'K49: no Stop carries the secret to a server that claims a readable list, from a browser that %s',
  async (_, before) => {
    await before()
    const { client, control, report, withSecret, byToken } = await openPage(READABLE_WITHOUT_STORE)
    await control.request(false)
    await report({ ...READABLE_WITHOUT_STORE })
    // With either of these, a 0.4.0 page would send the secret.
    expect([localStorage.getItem(`flotilla:stop:${room}`), control.memory.isKeptReadable]).toEqual([null, false])
    client.link.isReplaced = true
    await report({ keeps: true, decidedAt: FINAL_STOP })
    expect(withSecret).toEqual([])
    expect(byToken).toMatchObject([{ type: 'stop' }, { repeats: 6 }, { isFinal: true }])
  },
)

test.each(['a readable Keep', 'a connected keeper', 'a 0.4.0 record'])(
  'K49: with %s as proof that the server has the link, Stop carries the secret only if the server takes no token',
  async (proof) => {
    const { control, peers, shown, report, withSecret, byToken } = await openPage(READABLE_WITHOUT_STORE)
    if (proof === 'a readable Keep') await control.request(true)
    else if (proof === 'a connected keeper') peers.push({ tab: '00000000aa', nodes: [], hello: {} })
    else control.memory.restore({ isKept: true })
    shown()
    expect(control.memory.isKeptReadable).toBe(true)
    await control.request(false)
    await report({ keeps: true, decidedAt: 9, store: { keeps: false } })
    await control.request(false)
    expect(withSecret.filter(({ on }) => !on)).toEqual([{ secret: SECRET, on: false }])
    expect(byToken).toMatchObject([{ type: 'stop' }])
  },
)

test.each([
  ['has never seen kept', UNKEPT, true],
  ['has seen kept readable', READABLE_WITHOUT_STORE, true],
  ['has seen kept encrypted', ENCRYPTED, false],
])(
  'G21a: a final Stop without a marker, for a list that the browser %s (%j), is believed: %s',
  async (_, before, isBelieved) => {
    await openPage(before)
    const { client } = await openPage({ ...UNKEPT, decidedAt: FINAL_STOP })
    expect(client.link.isReplaced).toBe(isBelieved)
  },
)

test('K49: a keeper among the members of a 0.3.0 record is no proof that the server has the link', async () => {
  const { control, report, withSecret } = await openPage({})
  control.memory.restore({ members: [{ device: 'server' }] as never })
  await report({ keeps: true, decidedAt: FINAL_STOP })
  expect(withSecret).toEqual([])
})

test.each(['a member', 'the server'])(
  'K49, K50: if %s says that a server has had the link, the page warns and passes it on, but sends no secret',
  async (source) => {
    const { link, client, control, peers, report, withSecret } = await openPage(ENCRYPTED)
    expect([link.isLinkExposed, control.privacy.isLinkKnown]).toEqual([false, false])
    if (source === 'a member') peers.push({ tab: 'other', nodes: [], hello: { exposed: true } })
    await report(source === 'a member' ? ENCRYPTED : { ...ENCRYPTED, hadLink: true })
    expect(control.privacy).toEqual({ isEncrypted: true, isLinkKnown: true })
    expect([control.memory.facts.isWarningDue, client.host.resendHello.mock.calls.length]).toEqual([true, 1])

    const reloaded = await openPage(READABLE_WITHOUT_STORE)
    await reloaded.control.request(false)
    expect([reloaded.link.isLinkExposed, withSecret, reloaded.withSecret]).toEqual([true, [], []])
  },
)

test('K50: a guess from a 0.3.0 record is not passed on to other members', async () => {
  const { link, control, report } = await openPage({})
  control.memory.restore({ members: [{ device: 'server' }] as never })
  await report(UNKEPT)
  expect([control.privacy.isLinkKnown, link.isLinkExposed]).toEqual([true, false])
})

test('K50: the browser that chooses the readable keeper for an encrypted list is not warned', async () => {
  const { control, report } = await openPage(ENCRYPTED)
  await report(UNKEPT)
  await control.request(true)
  await report({ keeps: true, decidedAt: 7, store: { keeps: false } })
  expect([control.privacy.isEncrypted, control.memory.facts.isWarningDue]).toEqual([false, undefined])
})

test('K12: a Stop that 0.4.0 remembered is repeated to a server that stores no encrypted logs', async () => {
  localStorage.setItem(`flotilla:stop:${room}`, '{"at":7,"nodes":[]}')
  expect((await openPage(READABLE_WITHOUT_STORE)).withSecret).toEqual([{ secret: SECRET, on: false, repeats: 7 }])
})

test.each([UNKEPT, { keeps: false }])(
  'K49: an encrypted successor sends neither secret to a server that reports %j',
  async (status) => {
    const registry = new MemoryRegistry()
    await putFact(registry, room, 'encryptedPredecessor', OLD_SECRET)
    const { withSecret, byToken } = await openPage(status, { registry })
    expect(byToken).toMatchObject([{ type: 'keep', replaces: { room: keysOf(OLD_SECRET).room } }])
    expect(withSecret).toEqual([])
  },
)

test.each(['has the list', 'is stopped'])("G27: a successor's upload stays due until its keeper %s", async (end) => {
  const registry = new MemoryRegistry()
  await putFact(registry, room, 'keptPredecessor', OLD_SECRET)
  const { client, control, report, shown, withSecret } = await openPage(UNKEPT, { registry })
  const state = async () => [control.isUploadDue, (await registry.nodes(room)).length, withSecret.length]
  await report(READABLE_WITHOUT_STORE)
  expect([shown()?.is, await state()]).toEqual(['coming', [true, 1, 1]])
  client.status.majority = true
  if (end === 'is stopped') await report({ ...UNKEPT, decidedAt: 6 })
  else control.update([{ ...MISSING_KEEPER, reach: 'up', role: 'leader' }], true)
  expect(await state()).toEqual([false, 0, 1])
})

test.each([
  ['has a Stop', { ...UNKEPT, decidedAt: 6 }, true],
  ['keeps only encrypted lists, and has a Stop', { ...ONLY_ENCRYPTED, decidedAt: 6 }, true],
  ['has lost its folder', UNKEPT, undefined],
  ['has a Keep, but a damaged record', { decidedAt: 5, store: { keeps: false } }, undefined],
])(
  'K12c: a list that waits for its keeper is shown as stopped only after a Stop: the server %s',
  async (_, status, isStopped) => {
    const copy = (await openPage(status)).shown()
    expect([copy?.is, copy?.isStopped]).toEqual(['lost', isStopped])
  },
)

test('K49: a readable Keep does not reveal the secret of an encrypted predecessor', async () => {
  const registry = new MemoryRegistry()
  await putFact(registry, room, 'encryptedPredecessor', OLD_SECRET)
  const { control, withSecret } = await openPage({}, { registry })
  await control.request(true)
  expect(withSecret).toEqual([{ secret: SECRET, on: true }])
})

test('K60: a list that was readable is kept encrypted at a server that keeps nothing else, and its link stays known', async () => {
  await (await openPage(UNKEPT)).control.request(true)
  const { control, shown, withSecret, byToken } = await openPage(ONLY_ENCRYPTED)
  expect(shown()).toMatchObject({ is: 'lost', onlyEncrypted: true })
  await control.request(true, false)
  expect([withSecret, byToken]).toMatchObject([[], [{ type: 'keep' }]])
  expect(control.privacy).toEqual({ isEncrypted: true, isLinkKnown: true })
})

test('K60: the successor of a readable list is kept encrypted at a server that keeps nothing else', async () => {
  const registry = new MemoryRegistry()
  await putFact(registry, room, 'keptPredecessor', OLD_SECRET)
  const { control, report, withSecret, byToken } = await openPage({ noFolder: true }, { registry })
  await report(ONLY_ENCRYPTED)
  expect([withSecret, byToken]).toMatchObject([[], [{ type: 'keep', replaces: { room: keysOf(OLD_SECRET).room } }]])
  expect(control.privacy).toEqual({ isEncrypted: true, isLinkKnown: false })
})

test('K60: a browser with a Stop of 0.4.0 sends only a token to a server that keeps only encrypted lists', async () => {
  localStorage.setItem(`flotilla:stop:${room}`, '{"at":7,"nodes":[]}')
  const { control, withSecret, byToken } = await openPage({ decidedAt: 5, store: { keeps: true, onlyEncrypted: true } })
  await control.stop(true)
  expect([withSecret, byToken]).toMatchObject([[], [{ type: 'stop' }]])
})

test.each([{ noFolder: true } as const, {}])(
  "K60: a readable list's Stop carries no secret if the status has become %j since the press",
  async (status) => {
    const { control, report, withSecret } = await openPage(READABLE_WITHOUT_STORE)
    control.memory.restore({ isKept: true })
    const stopped = control.stop(false)
    await report(status)
    await stopped
    expect(withSecret).toEqual([])
  },
)

test("K50: an older build's record of a stopped keeper ends the promise of privacy at a server that keeps only encrypted lists", async () => {
  const { control, report } = await openPage({})
  control.memory.restore({ isKept: false, members: [{ device: 'server' }] as never })
  await report(ONLY_ENCRYPTED)
  expect(control.privacy.isLinkKnown).toBe(true)
})

test('an encrypted list counts as kept after a reload without the server, although its record says otherwise', async () => {
  const isKept = (await openPage(ENCRYPTED)).control.memory.isKeptReadable
  const { memory } = (await openPage({})).control
  memory.restore({ isKept })
  expect([isKept, memory.isKept]).toEqual([false, true])
})

test('a missing encrypted keeper is shown as away only once it is overdue, counted from when the page became visible', async () => {
  const { clock, shown } = await openPage(ENCRYPTED)
  await clock.pass(10_000)
  expect(shown()?.is).toBe('on')
  await clock.pass(20_000)
  expect(shown()?.is).toBe('away')
  document.dispatchEvent(new Event('visibilitychange'))
  expect(shown()?.is).toBe('on')
})

test.each([
  ['too-large', 'refused'],
  ['not-stored', 'cannotStore'],
])(
  "K21: a log that is refused with '%s' is shown as the problem %s until a keeper connects",
  async (refusal, problem) => {
    const { shown, peers, report } = await openPage(ENCRYPTED, { grant: { ok: false, refusal } })
    expect(shown()).toMatchObject({ is: 'away', problem })
    peers.push({ tab: '00000000ffffaa', nodes: [], hello: {} })
    await report({ ...ENCRYPTED, store: { keeps: true, keeper: '00000000ffffaa' } })
    await report(ENCRYPTED)
    expect(shown()).toMatchObject({ is: 'on', problem: null })
  },
)

test.each([
  ['not-stored', 30],
  ['too-large', 2],
])(
  "K40, K63: after a minute of refusals with '%s', a page asks for the log %i times a minute",
  async (refusal, count) => {
    const { clock, mesh } = await openPage(ENCRYPTED, { grant: { ok: false, refusal } })
    const passMinute = async (): Promise<void> => {
      for (let second = 0; second < 60; second++) await clock.pass(1_000)
    }
    await passMinute()
    const request = vi.spyOn(mesh.store, 'request')
    await passMinute()
    expect(request).toHaveBeenCalledTimes(count)
  },
)

test('K46: an unreadable log is shown as lost, and Keep stops it first', async () => {
  const { control, shown, byToken } = await openPage(ENCRYPTED, { grant: grantOf(new Uint8Array(80)) })
  expect(shown()?.is).toBe('lost')
  await control.request(true, true)
  expect(byToken.map(({ type }) => type)).toEqual(['stop', 'keep'])
})

test('K47: a log of a newer build is not shown as lost', async () => {
  const { control, shown } = await openPage(ENCRYPTED, {
    grant: grantOf(encodeLogRecord(storeKeyOf(SECRET), null, [], 2)),
  })
  expect([control.logState, shown()?.is]).toEqual(['newer', 'away'])
})

test("K12: Keep is offered if the server's record of an encrypted list is damaged", async () => {
  expect((await openPage({ store: { keeps: false } })).shown()).toEqual({ is: 'lost', problem: null, canEncrypt: true })
})

test("the keeper's code loads only for an encrypted list, and again after a failure", async () => {
  const { clock, mesh, client } = await openPage(UNKEPT)
  const load = vi
    .fn<typeof loadTabKeeper>()
    .mockResolvedValueOnce(null)
    .mockResolvedValue(await loadTabKeeper())
  const ports = { secret: SECRET, tab: 'tab', clock, randomId, server: mesh, client, changed() {} }
  const keeper = new LazyKeeper(ports as never, load)
  keeper.update()
  expect(load).not.toHaveBeenCalled()
  mesh.keepStatus = ENCRYPTED
  keeper.update()
  await vi.dynamicImportSettled()
  expect(keeper.state).toBeNull()
  await clock.pass(5_000)
  expect([load.mock.calls.length, keeper.state]).toEqual([2, 'starting'])
})
