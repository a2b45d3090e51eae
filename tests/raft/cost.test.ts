/**
 * Checks that a step's cost does not grow with the log, by counting entry reads and copies instead of measuring time.
 */
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { Log } from '../../shared/raft/log.ts'
import type { AppendEntries } from '../../shared/raft/messages.ts'
import type { RaftNode } from '../../shared/raft/node.ts'
import { start } from '../../shared/raft/node.ts'
import type { Input, Step } from '../../shared/raft/step.ts'
import { step } from '../../shared/raft/step.ts'
import type { Body, Entry, Index, Term } from '../../shared/raft/types.ts'
import { appendEntries, appendReply, requestVote, vote } from '../support/cluster-messages.ts'
import { SETTINGS, configuration } from '../support/cluster.ts'

let accesses = 0

/** Counts every access to its fields. */
class CountedEntry implements Entry {
  readonly #index: Index
  readonly #term: Term

  constructor(index: Index, term: Term) {
    this.#index = index
    this.#term = term
  }

  get index(): Index {
    accesses++
    return this.#index
  }

  get term(): Term {
    accesses++
    return this.#term
  }

  get time(): number {
    accesses++
    return 0
  }

  get body(): Body {
    accesses++
    return { type: 'noop' }
  }
}

beforeAll(() => {
  // oxlint-disable-next-line typescript/unbound-method -- it is given its log below.
  const slice = Log.prototype.slice
  vi.spyOn(Log.prototype, 'slice').mockImplementation(function (this: Log, ...args) {
    const entries = slice.apply(this, args)
    accesses += entries.length
    return entries
  })
})
afterAll(() => void vi.restoreAllMocks())

const command = { header: { session: 's', seq: 1, settled: 0 }, bytes: new Uint8Array(10) }

/** The number of entry accesses in the last of these steps. */
function count(node: RaftNode, steps: readonly ((last: Step | null) => readonly Input[])[]): number {
  let last: Step | null = null
  for (const inputsOf of steps) {
    const inputs = inputsOf(last)
    accesses = 0
    last = step(last?.node ?? node, inputs, { now: 10_000, random: 0.5 })
  }
  return accesses
}

function nodeWith(entries: number): RaftNode {
  const log = Array.from({ length: entries }, (_, at) => new CountedEntry(at + 1, 1))
  const node = start('A', { currentTerm: 2, votedFor: null, entries: log, commitIndex: entries - 1 }, SETTINGS, {
    now: 9_900,
    random: 0.5,
  })
  const configurations = [{ index: 0, configuration: configuration(['A', 'B', 'C']) }]
  // Everything committed has been applied.
  return {
    ...node,
    configurations,
    handedOut: entries - 1,
    lastApplied: entries - 1,
    role: { ...node.role, deadline: 99_999 },
  }
}

const append = (last: Index, more: Partial<AppendEntries>): Input => ({
  type: 'message',
  message: appendEntries({ from: 'B', term: 2, prevLogIndex: last, prevLogTerm: 1, leaderCommit: last, ...more }),
})
const elect = (last: Index): ((of: Step | null) => readonly Input[])[] => [
  () => [{ type: 'message', message: { type: 'TimeoutNow', from: 'B', to: 'A', term: 2 } }],
  (of) => [
    { type: 'saved', number: of!.output.save!.number },
    { type: 'message', message: vote('B', 3) },
  ],
  (of) => [
    { type: 'saved', number: of!.output.save!.number },
    {
      type: 'message',
      message: appendReply('B', { term: 3, matchIndex: last + 1 }),
    },
  ],
]

const STEPS: Readonly<Record<string, (last: Index) => ((of: Step | null) => readonly Input[])[]>> = {
  'receiving a heartbeat': (last) => [() => [append(last, {})]],
  'receiving an entry': (last) => [() => [append(last, { entries: [new CountedEntry(last + 1, 2)] })]],
  'an entry replaced': (last) => [() => [append(last - 1, { entries: [new CountedEntry(last, 2)] })]],
  'granting a vote': (last) => [
    () => [
      {
        type: 'message',
        message: requestVote({ term: 9, reason: 'transfer', lastLogIndex: last, lastLogTerm: 1 }),
      },
    ],
  ],
  'winning an election': (last) => elect(last).slice(0, 2),
  'a commit': elect,
  'accepting a proposal': (last) => [...elect(last), () => [{ type: 'proposal', commands: [command] }]],
  'completing a save': (last) => [
    ...elect(last),
    () => [{ type: 'proposal', commands: [command] }],
    (of) => [{ type: 'saved', number: of!.output.save!.number }],
  ],
}

describe('cost of a step', () => {
  test("R15: the test's access counter detects entry accesses", () => {
    expect(count(nodeWith(2_000), STEPS['an entry replaced']!(2_000))).toBeGreaterThan(0)
    expect(count(nodeWith(2_000), STEPS['a commit']!(2_000))).toBeGreaterThan(0)
  })

  test.each(Object.entries(STEPS))(
    'R15: %s accesses as many entries with a log of 200,000 as with one of 2,000',
    (_, steps) => {
      const [short, long] = [2_000, 200_000].map((entries) => count(nodeWith(entries), steps(entries)))
      expect(long).toBeLessThanOrEqual(short! + 8)
      expect(long).toBeLessThan(3_000)
    },
  )

  test('R15: rejecting AppendEntries finds its hint by binary search', () => {
    const accessed = count(nodeWith(200_000), [() => [append(199_999, { prevLogTerm: 7 })]])
    expect(accessed).toBeLessThan(64)
  })

  test('R15: appending to a long log does not copy it', () => {
    const log = Log.of(Array.from({ length: 50_000 }, (_, at) => new CountedEntry(at + 1, 1)))
    accesses = 0
    const slice = vi.spyOn(Array.prototype, 'slice')
    const longer = log.append([new CountedEntry(50_001, 1)])
    const copies = slice.mock.calls.length
    slice.mockRestore()
    expect(copies).toBe(0)
    expect(longer.divergence(log)).toBe(50_001)
    expect(accesses).toBeLessThan(4)
  })
})
