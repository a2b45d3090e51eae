/** The option `authorize` of `attachSignaling`. */
import { IncomingMessage } from 'node:http'
import { Socket } from 'node:net'
import { expect, onTestFinished, test, vi } from 'vitest'
import { deleteRoom, openRoom, readRoom } from '../../library/room/open-in-node.ts'
import type { SignalingOptions } from '../../server/attach.ts'
import { Authorizer } from '../../server/signaling/authorizer.ts'
import { serveAttached } from '../room/node-server.ts'
import { connect, randomToken, ROOM } from './fixture.ts'

const COUNTER = { start: { count: 0 }, commands: { add: (state: { count: number }) => ++state.count } }
const MEMBER = { cookie: 'session=ada' }
const isMember = ({ headers }: IncomingMessage): boolean => headers.cookie === MEMBER.cookie

async function serve(options: SignalingOptions) {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  const { link, signaling } = await serveAttached(options)
  const { port, origin } = new URL(link)
  /** Resolves to 'admitted', or to the server's reason. */
  const attempt = (headers: Record<string, string>, transport = 'websocket'): Promise<string> => {
    const join = { room: ROOM, tab: randomToken(), token: randomToken() }
    return connect(Number(port), [transport], headers, { join }, '/flotilla/socket.io/').then(
      () => 'admitted',
      (error: Error) => error.message,
    )
  }
  return { link, origin, signaling, attempt, warned: () => warn.mock.calls.map(([text]) => text) }
}

test.each(['websocket', 'polling'])('K69a: authorize decides on each connection over %s', async (transport) => {
  const { attempt, warned } = await serve({ authorize: async (request) => isMember(request) })
  expect(await attempt(MEMBER, transport)).toBe('admitted')
  expect(await attempt({ cookie: 'session=ben' }, transport)).toBe('unauthorized')
  expect(await attempt({}, transport)).toBe('unauthorized')
  expect(warned()).toEqual([])
})

test.each<[string, () => unknown, string[]]>([
  ['returns nothing', () => {}, []],
  ['returns a user', () => ({ name: 'Ada' }), ['only `true` admits']],
  ["returns 'true'", () => 'true', ['only `true` admits']],
  ['throws', () => JSON.parse(''), ['Unexpected end of JSON']],
  ['rejects', () => Promise.reject(new Error('no database')), ['no database']],
])('K69a: an authorize that %s refuses, and its warning is not repeated', async (_, authorize, warnings) => {
  const { attempt, warned } = await serve({ authorize: authorize as never })
  expect([await attempt(MEMBER), await attempt(MEMBER)]).toEqual(['unauthorized', 'unauthorized'])
  expect(warned()).toEqual(warnings.map((text) => expect.stringContaining(text)))
})

test('K69a: an authorize that never settles refuses after a timeout, with a warning', async () => {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
  vi.useFakeTimers()
  onTestFinished(() => (vi.useRealTimers(), warn.mockRestore()))
  const authorizer = new Authorizer(() => new Promise(() => {}), { trustProxy: false })
  const decision = authorizer.admits(new IncomingMessage(new Socket()))
  await vi.runAllTimersAsync()
  expect([await decision, warn.mock.calls[0]?.[0]]).toEqual([false, expect.stringContaining('no answer')])
})

test.each(['websocket', 'polling'])(
  "K69b: over %s, a page of another origin cannot use the user's cookie unless keepRooms names it",
  async (transport) => {
    const [other, named] = ['http://localhost:1', 'https://app.example.org']
    const { attempt, origin, warned } = await serve({ authorize: isMember, keepRooms: [named, 'file://'] })
    const from = (page: string): Promise<string> => attempt({ ...MEMBER, origin: page }, transport)
    expect([await from(origin), await from(named)]).toEqual(['admitted', 'admitted'])
    expect([await from(other), await from('null')]).toEqual(['unauthorized', 'unauthorized'])
    expect(warned()).toEqual([expect.stringMatching(/localhost:1.*`keepRooms`/)])
    const open = await serve({ authorize: isMember, keepRooms: '*' })
    expect(await open.attempt({ ...MEMBER, origin: other }, transport)).toBe('unauthorized')
  },
)

test("K69c: readRoom and deleteRoom reject with 'unauthorized', except in the server's own process", async () => {
  let isSignedIn = false
  const { link, signaling } = await serve({ authorize: () => isSignedIn })
  const options = { ...COUNTER, link: `${link}#${'A'.repeat(22)}` }
  await expect(readRoom(options)).rejects.toMatchObject({ code: 'unauthorized' })
  await expect(deleteRoom(options)).rejects.toMatchObject({ code: 'unauthorized' })
  expect(await readRoom({ ...options, server: signaling })).toBeNull()
  isSignedIn = true
  expect(await readRoom(options)).toBeNull()
})

test("K69c: a refused member waits for 'unauthorized', and joins by itself once it is admitted", async () => {
  let isSignedIn = false
  const { link, signaling } = await serve({ authorize: () => isSignedIn })
  const host = await openRoom({ ...COUNTER, link, server: signaling })
  await host.do.add()
  const guest = await openRoom({ ...COUNTER, link: host.link })
  expect([guest.waiting, guest.state]).toEqual([{ for: 'unauthorized' }, { count: 0 }])
  const answer = guest.do.add()
  isSignedIn = true
  expect(await answer).toBe(2)
  await expect.poll(() => [guest.waiting, guest.online]).toEqual([null, true])
  await guest.leave()
  await host.leave()
}, 30_000)
