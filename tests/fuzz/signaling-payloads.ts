/**
 * Signaling payloads for fuzzing: valid ones with small random changes, as a faulty client or server might send them.
 */
import { LIMITS } from '../../shared/limits.ts'
import type { Prng } from './prng.ts'

const ID = 'AbCdEfGhIjKlMnOpQrSt_-'
const TURN = { urls: ['turn:turn.example.net:3478', 'stun:stun.example.net'], username: 'u', credential: 'c' }

export type PayloadKind = 'join' | 'signal-request' | 'signal' | 'tab' | 'joined' | 'ice'

/** Valid samples for each payload parser. */
export const GOOD: Readonly<Record<PayloadKind, readonly unknown[]>> = {
  join: [
    { room: ID, tab: ID, token: ID },
    { room: 'r'.repeat(22), tab: 'a7', token: ID },
  ],
  'signal-request': [
    { to: 'a7', bytes: Uint8Array.of(1, 2, 3) },
    { to: ID, bytes: new Uint8Array(LIMITS.signalBytes) },
    { to: 'a', bytes: Uint8Array.of(9) },
  ],
  signal: [
    { from: 'a7', bytes: Uint8Array.of(1, 2, 3) },
    { from: ID, bytes: new ArrayBuffer(4) },
  ],
  tab: [{ tab: 'a7' }, { tab: ID }],
  joined: [
    { ok: true, tabs: ['a7', ID], ice: [TURN, { urls: ['stun:stun.example.net'] }] },
    { ok: true, tabs: [], ice: [] },
    { ok: true, tabs: Array.from({ length: LIMITS.roomTabs }, (_, k) => `a${k}`), ice: [] },
    { ok: false, refusal: 'room-full' },
  ],
  ice: [TURN, { urls: ['stun:stun.example.net'] }],
}

const ODD: readonly unknown[] = [
  null,
  undefined,
  true,
  false,
  -1,
  0,
  2 ** 53,
  NaN,
  '',
  'A',
  'a7',
  'x'.repeat(65),
  'x'.repeat(22),
  `${ID}\n`,
  'Ünïcødé_____________22',
  '__proto__',
  'turn:',
  'stun:a b',
  'javascript:alert(1)',
  [],
  [[]],
  ['a7', 7],
  {},
  { length: 3 },
  { toString: 1 },
  Array.from({ length: LIMITS.roomTabs + 1 }, () => 'a7'),
  new Uint8Array(LIMITS.signalBytes + 1),
  Uint8Array.of(1),
  new ArrayBuffer(2),
]

export function anyOdd(prng: Prng): unknown {
  return prng.pick(ODD)
}

/** Applies up to two changes, at any depth. */
export function mutateValue(good: unknown, prng: Prng): unknown {
  let value = good
  for (let left = prng.below(3); left > 0; left--) value = mutateOnce(value, prng)
  return value
}

function mutateOnce(value: unknown, prng: Prng): unknown {
  if (
    typeof value !== 'object' ||
    value === null ||
    value instanceof Uint8Array ||
    value instanceof ArrayBuffer ||
    prng.below(8) === 0
  ) {
    return typeof value === 'string' && prng.below(2) === 0 ? misspelled(value, prng) : anyOdd(prng)
  }
  if (Array.isArray(value)) {
    const at = prng.below(value.length)
    if (value.length === 0 || prng.below(3) === 0) return value.toSpliced(at, prng.below(2), anyOdd(prng))
    return value.with(at, mutateOnce(value[at], prng))
  }
  const entries = Object.entries(value)
  if (entries.length === 0) return anyOdd(prng)
  const at = prng.below(entries.length)
  const [key, inner] = entries[at]!
  switch (prng.below(5)) {
    case 0:
      return Object.fromEntries(entries.toSpliced(at, 1))
    case 1:
      return Object.fromEntries([...entries, [prng.pick(['more', 'toString', 'ok', 'length']), anyOdd(prng)]])
    default:
      return Object.fromEntries(entries.with(at, [key, mutateOnce(inner, prng)]))
  }
}

function misspelled(text: string, prng: Prng): string {
  const at = prng.below(text.length + 1)
  return text.slice(0, at) + prng.pick(['', ' ', 'a', 'Z', '-', '\u0000', '\n', '🐚']) + text.slice(at + prng.below(2))
}
