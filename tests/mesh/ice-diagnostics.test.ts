/** The reported reasons for missing links, from what Chromium and Firefox gathered on separate machines with coturn. */
import { expect, test } from 'vitest'
import { obstacleIn, type Gathered } from '../../client/network/ice-diagnostics.ts'

const STUN = { urls: ['stun:lists.example.org:3000'] }
const TURN = { urls: ['turn:turn.example.org:3478'], username: 'flotilla', credential: 'secret' }
const HIDDEN_NAME = 'candidate:1 1 udp 2113937151 bbbdaf94-f40a-4a29-806e-4c469ae67954.local 60351 typ host'
const PLAIN = 'candidate:1 1 udp 2113937151 192.168.1.20 60351 typ host'
const OUTSIDE = 'candidate:2 1 udp 1677729535 198.51.100.7 60351 typ srflx raddr 0.0.0.0 rport 0'
const RELAYED = 'candidate:3 1 udp 50339839 203.0.113.9 62040 typ relay raddr 198.51.100.7 rport 57003'
const TURN_URL = 'turn:turn.example.org:3478?transport=udp'

const gathered = (candidates: readonly string[], rest: Partial<Gathered> = {}): Gathered => ({
  candidates,
  errors: [],
  isOver: true,
  ...rest,
})

test.each([
  ['both servers answer', [HIDDEN_NAME, OUTSIDE, RELAYED], {}, null],
  ['a relay is enough', [RELAYED], { isOver: false }, null],
  ['a wrong password', [HIDDEN_NAME, OUTSIDE], { errors: [{ code: 401, url: TURN_URL }] }, 'turn-refused'],
  ['a wrong password, in a browser that names no errors', [HIDDEN_NAME, OUTSIDE], {}, 'turn-away'],
  ['no TURN server there', [HIDDEN_NAME, OUTSIDE], { errors: [{ code: 701, url: TURN_URL }], isOver: false }, 'turn-away'],
  ['UDP that is blocked', [HIDDEN_NAME], { isOver: false }, 'udp'],
  ['a setting that hides every address', [], {}, 'hidden'],
  ['a network without a router, and UDP that is blocked', [], { isOver: false }, 'udp'],
] as const)('%s', (_, candidates, rest, is) => {
  expect(obstacleIn(gathered(candidates, rest), [STUN, TURN])?.is ?? null).toBe(is)
})

test('the server at fault is named as its administrator knows it', () => {
  expect(obstacleIn(gathered([HIDDEN_NAME], { isOver: false }), [STUN])).toEqual({ is: 'udp', server: 'lists.example.org:3000' })
  const refused = gathered([OUTSIDE], { errors: [{ code: 401, url: TURN_URL }] })
  expect(obstacleIn(refused, [STUN, TURN])).toEqual({ is: 'turn-refused', server: 'turn.example.org:3478' })
})

test('no network is blamed if a STUN server had nothing to add', () => {
  expect(obstacleIn(gathered([PLAIN]), [STUN])).toBeNull()
  expect(obstacleIn(gathered([HIDDEN_NAME]), [{ urls: ['stun:localhost:3000'] }])).toBeNull()
  expect(obstacleIn(gathered([HIDDEN_NAME, OUTSIDE]), [STUN])).toBeNull()
})
