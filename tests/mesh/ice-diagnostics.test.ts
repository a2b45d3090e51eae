/**
 * Tests the diagnosis of ICE problems, with results that Chromium and Firefox gathered on separate hosts with coturn.
 */
import { expect, test } from 'vitest'
import { findIceProblem, type IceGatheringResult } from '../../client/network/ice-diagnostics.ts'

const STUN = { urls: ['stun:lists.example.org:3000'] }
const TURN = { urls: ['turn:turn.example.org:3478'], username: 'flotilla', credential: 'secret' }
const HIDDEN_NAME = 'candidate:1 1 udp 2113937151 bbbdaf94-f40a-4a29-806e-4c469ae67954.local 60351 typ host'
const PLAIN = 'candidate:1 1 udp 2113937151 192.168.1.20 60351 typ host'
const OUTSIDE = 'candidate:2 1 udp 1677729535 198.51.100.7 60351 typ srflx raddr 0.0.0.0 rport 0'
const RELAYED = 'candidate:3 1 udp 50339839 203.0.113.9 62040 typ relay raddr 198.51.100.7 rport 57003'
const TURN_URL = 'turn:turn.example.org:3478?transport=udp'

const gathered = (candidates: readonly string[], rest: Partial<IceGatheringResult> = {}): IceGatheringResult => ({
  candidates,
  errors: [],
  isOver: true,
  ...rest,
})

test.each([
  ['no problem if STUN and TURN both answer', [HIDDEN_NAME, OUTSIDE, RELAYED], {}, null],
  ['no problem if there is a relay candidate', [RELAYED], { isOver: false }, null],
  [
    'a wrong TURN password is reported as turn-refused',
    [HIDDEN_NAME, OUTSIDE],
    { errors: [{ code: 401, url: TURN_URL }] },
    'turn-refused',
  ],
  [
    'a wrong TURN password is reported as turn-away if the browser gives no error codes',
    [HIDDEN_NAME, OUTSIDE],
    {},
    'turn-away',
  ],
  [
    'an unreachable TURN server is reported as turn-away',
    [HIDDEN_NAME, OUTSIDE],
    { errors: [{ code: 701, url: TURN_URL }], isOver: false },
    'turn-away',
  ],
  ['blocked UDP is reported as udp', [HIDDEN_NAME], { isOver: false }, 'udp'],
  ['finished gathering without candidates is reported as hidden', [], {}, 'hidden'],
  ['unfinished gathering without candidates is reported as udp', [], { isOver: false }, 'udp'],
] as const)('ICE diagnosis: %s', (_, candidates, rest, is) => {
  expect(findIceProblem(gathered(candidates, rest), [STUN, TURN])?.is ?? null).toBe(is)
})

test('an ICE problem names the failing STUN or TURN server by host and port', () => {
  expect(findIceProblem(gathered([HIDDEN_NAME], { isOver: false }), [STUN])).toEqual({
    is: 'udp',
    server: 'lists.example.org:3000',
  })
  const refused = gathered([OUTSIDE], { errors: [{ code: 401, url: TURN_URL }] })
  expect(findIceProblem(refused, [STUN, TURN])).toEqual({ is: 'turn-refused', server: 'turn.example.org:3478' })
})

test('no ICE problem is reported if STUN answered, is on localhost, or is not needed for a host address', () => {
  expect(findIceProblem(gathered([PLAIN]), [STUN])).toBeNull()
  expect(findIceProblem(gathered([HIDDEN_NAME]), [{ urls: ['stun:localhost:3000'] }])).toBeNull()
  expect(findIceProblem(gathered([HIDDEN_NAME, OUTSIDE]), [STUN])).toBeNull()
})
