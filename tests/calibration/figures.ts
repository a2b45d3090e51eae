/** Published results about Raft's elections, and the same measurements with our core. */
import { prngOf } from '../support/prng.ts'
import { elect } from './election.ts'
import type { Delay, Simulation } from './election.ts'

/** The cluster size, how many servers are up, and the latency as a fraction of the election timeout range. */
export interface SplitCase {
  readonly servers: number
  readonly available: number
  readonly latency: number
}

/** The cases for which the text of the dissertation gives a number (section 9.2, and the figure of the formula). */
export const SPLIT_CASES: readonly SplitCase[] = [
  { servers: 5, available: 4, latency: 0.01 },
  { servers: 5, available: 4, latency: 0.1 },
  { servers: 5, available: 4, latency: 0.2 },
  { servers: 5, available: 3, latency: 0.2 },
  { servers: 7, available: 6, latency: 0.2 },
  { servers: 9, available: 7, latency: 0.2 },
  { servers: 9, available: 6, latency: 0.2 },
  { servers: 9, available: 5, latency: 0.1 },
  { servers: 9, available: 5, latency: 0.2 },
]

/**
 * Dissertation 9.2, with a fixed latency l: the vote is split when the earliest c of s servers time out within l of
 * each other, where c = s - floor(n / 2) + 1. The probability is the sum over k from c - 1 to s of C(s, k) l^k (1 -
 * l)^(s - k).
 */
export function splitVoteRate({ servers, available, latency }: SplitCase): number {
  const tooMany = available - Math.floor(servers / 2) + 1
  let rate = 0
  for (let k = tooMany - 1; k <= available; k++) {
    rate += choose(available, k) * latency ** k * (1 - latency) ** (available - k)
  }
  return rate
}

/**
 * How often the first term with a candidate has no leader. As in the formula, logs are equal and writing takes no time.
 */
export function measureSplitVotes(
  { servers, available, latency }: SplitCase,
  elections: number,
  preVote: boolean,
): number {
  const range = 100
  const simulation: Simulation = {
    servers,
    failed: servers - 1 - available,
    electionMin: 150,
    electionMax: 150 + range,
    latency: () => latency * range,
    save: () => 0,
    preVote,
    logsDiffer: false,
  }
  const prng = prngOf(1)
  let split = 0
  for (let count = 0; count < elections; count++) {
    if (!elect(simulation, prng, { firstTermOnly: true }).firstTermWon) split++
  }
  return split / elections
}

/**
 * Milliseconds from the leader's crash until the new leader has reached all other servers. `max` is the maximum of
 * 1,000 elections.
 */
export interface Downtime {
  readonly p50: number
  readonly p99: number
  readonly max: number
}

export interface RandomnessCase {
  readonly electionMin: number
  readonly electionMax: number
  readonly published: Downtime
}

/** The upper graph of Figure 16 in the extended paper: 1,000 trials for each line. */
export const FIGURE_16: readonly RandomnessCase[] = [
  { electionMin: 150, electionMax: 155, published: { p50: 287, p99: 1242, max: 2143 } },
  { electionMin: 150, electionMax: 200, published: { p50: 146, p99: 352, max: 512 } },
  { electionMin: 150, electionMax: 300, published: { p50: 171, p99: 415, max: 603 } },
]

/** How the paper's 15 ms broadcast time divides into network latency and disk writes. */
export interface Machines {
  readonly latency: Delay
  readonly save: Delay
}

/**
 * 15 ms pass on average from a timeout to the votes: the candidate's save, its request, the voters' save, the answer.
 * The paper has gigabit Ethernet, so most of it is writing. The distribution of write times is not published; here it
 * is exponential.
 */
export const LAN: Machines = { latency: () => 0.25, save: (random) => -7.25 * Math.log(1 - random) }

/** The same 15 ms broadcast time with no jitter, so that only the timeouts are random. */
export const NO_JITTER: Machines = { latency: () => 7.5, save: () => 0 }

/**
 * Measures downtime with five servers, heartbeats at half the minimum timeout, a crash at a random moment between two
 * heartbeats, and four different log lengths.
 */
export function measureDowntime(
  { electionMin, electionMax }: RandomnessCase,
  machines: Machines,
  elections: number,
  preVote: boolean,
): Downtime {
  const simulation: Simulation = {
    servers: 5,
    failed: 0,
    electionMin,
    electionMax,
    ...machines,
    preVote,
    logsDiffer: true,
  }
  const prng = prngOf(1)
  const took = Array.from(
    { length: elections },
    () => elect(simulation, prng).electedAfter! - (prng() * electionMin) / 2,
  )
  return { p50: quantile(took, 0.5), p99: quantile(took, 0.99), max: quantile(maxima(took), 0.5) }
}

/** The maximum of each full thousand. */
function maxima(all: readonly number[]): readonly number[] {
  return Array.from({ length: Math.floor(all.length / 1_000) }, (_, k) =>
    Math.max(...all.slice(k * 1_000, (k + 1) * 1_000)),
  )
}

function quantile(all: readonly number[], part: number): number {
  return all.toSorted((a, b) => a - b)[Math.floor(part * all.length)]!
}

function choose(n: number, k: number): number {
  return k === 0 ? 1 : (choose(n, k - 1) * (n - k + 1)) / k
}
