/**
 * Fuzzes the decoders with random bytes, damaged samples, wrong lengths and single bad fields. Each input must give a
 * value or a typed error, and an accepted value must survive a round trip.
 */
import { describe, expect, test } from 'vitest'
import { packCommand, unpackCommand } from '../../shared/wire/commands.ts'
import { decodeChecksum, encodeChecksum } from '../../shared/wire/checksum-frame.ts'
import { decodeEditing, encodeEditing } from '../../shared/wire/caret-frame.ts'
import { compactFrame, expandFrame, isCompactFrame } from '../../shared/wire/compact-frame.ts'
import { decodeFrame, encodeFrame } from '../../shared/wire/envelope.ts'
import { decodeHello, encodeHello } from '../../shared/wire/hello.ts'
import { isSecret, parseFragment } from '../../shared/wire/share-link.ts'
import {
  decodeFaults,
  decodeSeen,
  decodeWatch,
  encodeFaults,
  encodeSeen,
  encodeWatch,
} from '../../shared/wire/trace-frames.ts'
import { decodeLend, encodeLend } from '../../shared/wire/state-transfer.ts'
import { decodeMessage, encodeMessage } from '../../shared/wire/messages.ts'
import { pack, unpack } from '../../shared/wire/msgpack.ts'
import { decodeReport, encodeReport } from '../../shared/wire/report.ts'
import {
  ADDRESS,
  APPEND_WITH_IDS,
  CHECKSUM,
  CLUSTER,
  EDITING,
  FAULTS,
  HELLO,
  LEND,
  MESSAGES,
  REPORT,
  SEEN,
  WATCH,
} from '../wire/samples.ts'
import { mutate, type Prng } from './prng.ts'
import { damaged, outcomeOf, type Fuzzed } from './formats.ts'
import { INPUTS, FUZZ_TIMEOUT, rounds } from './rounds.ts'

const LIMIT = 1024 * 1024

const MESSAGE: Fuzzed<Parameters<typeof encodeMessage>[0]> = {
  name: 'messages',
  seed: 1,
  share: 0.3,
  good: Object.values(MESSAGES).map(encodeMessage),
  decode: decodeMessage,
  encode: encodeMessage,
  head: 0,
  refusals: ['malformed', 'bad-field', 'unknown', 'version'],
}

type Frame = {
  readonly cluster: string
  readonly messages: Parameters<typeof encodeFrame>[1]
  readonly refused: readonly unknown[]
}

const FRAME: Fuzzed<Frame> = {
  name: 'frames',
  seed: 2,
  share: 0.25,
  good: Object.values(MESSAGES).map((message) => encodeFrame(CLUSTER, [MESSAGES['TimeoutNow']!, message])),
  // Drops the errors of rejected messages, which a round trip cannot reproduce.
  decode: (bytes) => {
    const frame = decodeFrame(bytes)
    if (frame.ok && frame.value.messages.length + frame.value.refused.length !== messageCount(bytes)) {
      throw new Error('a message of the frame was skipped')
    }
    return frame.ok ? { ok: true, value: { ...frame.value, refused: [] } } : frame
  },
  encode: ({ cluster, messages }) => encodeFrame(cluster, messages),
  head: null,
  refusals: ['malformed', 'unknown', 'version'],
}

/** A farewell is a frame with one message. The bytes before it are the headers of frame and message. */
const FAREWELLS: Fuzzed<Frame> = {
  ...FRAME,
  name: 'farewells',
  seed: 3,
  share: 0.15,
  good: ['Farewell of a follower', 'Farewell of a leader'].map((name) => encodeFrame(CLUSTER, [MESSAGES[name]!])),
}

const HELLOS: Fuzzed<Parameters<typeof encodeHello>[0]> = {
  name: 'HELLO frames',
  seed: 4,
  share: 0.15,
  good: [encodeHello(HELLO), encodeHello({ ...HELLO, cluster: null, hosted: [] })],
  decode: decodeHello,
  encode: encodeHello,
  head: 0,
  refusals: ['malformed', 'bad-field', 'version'],
}

const REPORTS: Fuzzed<Parameters<typeof encodeReport>[0]> = {
  name: 'reports',
  seed: 5,
  share: 0.15,
  good: [encodeReport(REPORT), encodeReport({ ...REPORT, nodes: [] })],
  decode: decodeReport,
  encode: encodeReport,
  head: 1,
  refusals: ['malformed', 'bad-field', 'unknown', 'version'],
}

/** The formats above share all of `INPUTS`. This one and the following ones get additional inputs. */
const LENT: Fuzzed<Parameters<typeof encodeLend>[0]> = {
  name: 'lend frames',
  seed: 8,
  share: 0.1,
  good: [encodeLend(LEND), encodeLend({ ...LEND, voters: [] })],
  decode: decodeLend,
  encode: encodeLend,
  head: 1,
  refusals: ['malformed', 'bad-field', 'unknown', 'version'],
}

const SEEN_EVENTS: Fuzzed<Parameters<typeof encodeSeen>[0]> = {
  name: 'trace frames',
  seed: 9,
  share: 0.1,
  good: [encodeSeen(SEEN), ...SEEN.events.map((event) => encodeSeen({ ...SEEN, events: [event] }))],
  decode: decodeSeen,
  encode: encodeSeen,
  head: 1,
  refusals: ['malformed', 'bad-field', 'unknown', 'version'],
}

const WATCHES: Fuzzed<Parameters<typeof encodeWatch>[0]> = {
  ...SEEN_EVENTS,
  name: 'watch frames',
  seed: 10,
  share: 0.02,
  good: [encodeWatch(WATCH)],
  decode: decodeWatch,
  encode: encodeWatch,
}

const FAULTS_OF_PRACTICE: Fuzzed<Parameters<typeof encodeFaults>[0]> = {
  ...SEEN_EVENTS,
  name: 'fault frames',
  seed: 11,
  share: 0.05,
  good: [encodeFaults(FAULTS), encodeFaults({ ...FAULTS, cut: [], paused: true })],
  decode: decodeFaults,
  encode: encodeFaults,
}

const CARETS: Fuzzed<Parameters<typeof encodeEditing>[0]> = {
  ...SEEN_EVENTS,
  name: 'caret frames',
  seed: 12,
  share: 0.05,
  good: [encodeEditing(EDITING), encodeEditing({ ...EDITING, caret: null })],
  decode: decodeEditing,
  encode: encodeEditing,
}

const CHECKSUMS: Fuzzed<Parameters<typeof encodeChecksum>[0]> = {
  ...SEEN_EVENTS,
  name: 'checksum frames',
  seed: 13,
  share: 0.05,
  good: [encodeChecksum(CHECKSUM), encodeChecksum({ ...CHECKSUM, hash: null })],
  decode: decodeChecksum,
  encode: encodeChecksum,
}

const COMPACT_FRAMES: Fuzzed<Frame> = {
  ...FRAME,
  name: 'compact frames',
  seed: 14,
  share: 0.05,
  good: [APPEND_WITH_IDS, { ...APPEND_WITH_IDS, entries: [] }].map((message) =>
    compactFrame(encodeFrame(CLUSTER, [message]), ADDRESS),
  ),
  decode: (bytes) => {
    if (!isCompactFrame(bytes)) return FRAME.decode(bytes)
    const plain = expandFrame(bytes, [ADDRESS])
    return plain.ok ? FRAME.decode(plain.value) : plain
  },
  encode: (frame) => compactFrame(FRAME.encode(frame), ADDRESS),
  refusals: ['malformed', 'bad-field'],
}

/** The contents of an entry, and below it plain MessagePack, on which all formats build. */
const COMMAND: Fuzzed<unknown> = {
  name: 'commands',
  seed: 6,
  share: 0.1,
  good: [packCommand(['add', 'milk', null]), packCommand({ do: 'edit', text: '\u{feff}ö🐚', at: [1, -7, 0.5] })],
  decode: unpackCommand,
  encode: packCommand,
  head: 0,
  refusals: ['malformed', 'bad-field', 'version'],
}

const PLAIN: Fuzzed<unknown> = {
  name: 'MessagePack values',
  seed: 7,
  share: 0.1,
  good: [...MESSAGE.good, ...HELLOS.good, ...COMMAND.good],
  decode: (bytes) => unpack(bytes, LIMIT),
  encode: pack,
  head: null,
  refusals: ['malformed'],
}

describe('W1: decoder fuzzing', () => {
  const formats = [
    MESSAGE,
    FRAME,
    FAREWELLS,
    HELLOS,
    REPORTS,
    LENT,
    SEEN_EVENTS,
    WATCHES,
    FAULTS_OF_PRACTICE,
    CARETS,
    CHECKSUMS,
    COMPACT_FRAMES,
    COMMAND,
    PLAIN,
  ] as readonly Fuzzed<unknown>[]

  test.each(formats)(
    'damaged $name decode to a value or a typed error',
    (format) => {
      const times = INPUTS * format.share
      const make = damaged(format)
      const outcomes = rounds(format.seed, times, { make, outcome: (bytes) => outcomeOf(format, bytes) })
      // The fuzzer is only meaningful if the decoder both accepts and rejects some inputs.
      expect(outcomes.of('accepted')).toBeGreaterThan(times / 1_000)
      if (times >= 50_000) expect(outcomes.missing(format.refusals)).toEqual([])
    },
    FUZZ_TIMEOUT,
  )

  test(
    'parseFragment returns a valid secret or null for damaged URL fragments',
    () => {
      const good = 'AAECAwQFBgcICQoLDA0ODw'
      const make = (random: Prng): string => {
        const bytes = mutate(Buffer.from(`#${good}/cluster`), Buffer.from(good), random)
        return Buffer.from(bytes).toString(random.below(2) === 0 ? 'utf8' : 'latin1')
      }
      const outcomes = rounds(8, INPUTS / 10, {
        make,
        outcome: (text) => {
          const link = parseFragment(text)
          if (link !== null && !isSecret(link.secret)) throw new Error('accepted an invalid secret')
          return link === null ? 'refused' : 'accepted'
        },
      })
      expect(outcomes.of('accepted')).toBeGreaterThan(INPUTS / 1_000)
      expect(outcomes.of('refused')).toBeGreaterThan(INPUTS / 1_000)
    },
    FUZZ_TIMEOUT,
  )

  test('W1: unpack allocates no memory for a length header that exceeds the input', () => {
    const claim = [0xdd, 0x01, 0xff, 0xff, 0xff]
    const bombs = [0xdb, 0xc6, 0xdf, 0xdd].flatMap((head) =>
      [1, 4, 16].map((deep) =>
        Uint8Array.from([...Array.from({ length: deep - 1 }, () => claim).flat(), head, ...claim.slice(1), 0xc0]),
      ),
    )
    for (const bytes of bombs) {
      const before = reserved()
      for (let count = 0; count < 100; count++) expect(unpack(bytes, LIMIT).ok).toBe(false)
      // Trusting one of these lengths would reserve 256 MiB.
      expect(reserved() - before).toBeLessThan(64 * 1024 * 1024)
    }
  })
})

/** How many messages fill a frame exactly. -1 if there is no such number. */
function messageCount(bytes: Uint8Array): number {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  let parts = 0
  let at = 18
  for (; at + 5 <= bytes.length; parts++) at += 5 + view.getUint32(at + 1)
  return at === bytes.length ? parts : -1
}

function reserved(): number {
  const { heapUsed, external } = process.memoryUsage()
  return heapUsed + external
}
