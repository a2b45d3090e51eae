/**
 * Shrinks a failing run to fewer and shorter faults, simpler settings and an earlier end, while the same invariant is
 * violated. Uses Zeller's ddmin for the faults and one try for each other change, within a budget of steps.
 */
import { LIMITS, SESSIONS, TIMES } from '../../../shared/limits.ts'
import type { Profile } from '../../../shared/sim/parameters.ts'
import type { Schedule, FullStackResult } from './run.ts'

export interface Shrunk {
  readonly schedule: Schedule
  readonly violation: NonNullable<FullStackResult['violation']>
  readonly runs: number
  /** The number of steps used by all runs together. */
  readonly events: number
}

/** Returns null if this schedule violates no invariant. `onSmaller` is called with every smaller failing schedule. */
export async function shrink(
  schedule: Schedule,
  run: (schedule: Schedule) => Promise<FullStackResult>,
  eventsMax: number,
  onSmaller: (schedule: Schedule) => void = () => {},
): Promise<Shrunk | null> {
  const { violation, steps } = await run(schedule)
  if (violation === null) return null
  let best: Shrunk = { schedule, violation, runs: 1, events: steps }
  const stillFails = async (smaller: Schedule): Promise<boolean> => {
    if (best.events >= eventsMax) return false
    const result = await run(smaller)
    const isSame = result.violation?.invariant === best.violation.invariant
    best = { ...best, runs: best.runs + 1, events: best.events + result.steps }
    if (isSame && result.violation !== null) {
      best = { ...best, schedule: smaller, violation: result.violation }
      onSmaller(smaller)
    }
    return isSame
  }
  // Simpler settings may need fewer faults, and vice versa, so repeat until nothing changes.
  for (let before: Schedule | null = null; before !== best.schedule;) {
    before = best.schedule
    await fewerFaults(before, stillFails)
    await earlierEnd(best, stillFails)
    for (const simplify of SIMPLIFICATIONS) {
      const profile = simplify(best.schedule.profile)
      if (JSON.stringify(profile) !== JSON.stringify(best.schedule.profile)) {
        await stillFails({ ...best.schedule, profile })
      }
    }
    await shorterFaults(best.schedule, stillFails)
  }
  return best
}

type StillFails = (smaller: Schedule) => Promise<boolean>

async function fewerFaults(schedule: Schedule, stillFails: StillFails): Promise<void> {
  let { faults } = schedule
  for (let parts = 2; faults.length > 0;) {
    const size = Math.ceil(faults.length / parts)
    let isFewer = false
    for (let at = 0; at < faults.length && !isFewer; at += size) {
      const rest = [...faults.slice(0, at), ...faults.slice(at + size)]
      isFewer = await stillFails({ ...schedule, faults: rest })
      if (isFewer) faults = rest
    }
    if (!isFewer && size === 1) return
    parts = isFewer ? Math.max(parts - 1, 2) : Math.min(parts * 2, faults.length)
  }
}

/** Tries to end the workload and the faults at the time of the violation, or earlier. */
async function earlierEnd({ schedule, violation }: Shrunk, stillFails: StillFails): Promise<void> {
  const { profile, faults } = schedule
  const whole = profile.quiet + profile.chaos
  for (const end of [violation.at / 2, violation.at * 0.75, violation.at + 1]) {
    if (end >= whole - 1) continue
    const [quiet, chaos] = [Math.min(profile.quiet, end), Math.max(end - profile.quiet, 0)]
    if (
      await stillFails({
        ...schedule,
        profile: { ...profile, quiet, chaos },
        faults: faults.filter(({ at }) => at < end),
      })
    ) {
      return
    }
  }
}

async function shorterFaults(schedule: Schedule, stillFails: StillFails): Promise<void> {
  let { faults } = schedule
  for (const [k, fault] of faults.entries()) {
    if (fault.lasts < 2) continue
    const shorter = faults.with(k, { ...fault, lasts: Math.floor(fault.lasts / 4) })
    if (await stillFails({ ...schedule, faults: shorter })) faults = shorter
  }
}

/** Simplifications, each of which makes one parameter harmless. */
const SIMPLIFICATIONS: readonly ((profile: Profile) => Profile)[] = [
  (profile) => ({ ...profile, network: { ...profile.network, loss: 0 } }),
  (profile) => ({ ...profile, network: { ...profile.network, duplicate: 0 } }),
  (profile) => ({ ...profile, network: { ...profile.network, reorder: 0 } }),
  (profile) => ({ ...profile, network: { ...profile.network, spike: 0 } }),
  (profile) => ({ ...profile, network: { ...profile.network, farewellLoss: 0 } }),
  (profile) => ({ ...profile, network: { ...profile.network, farewellCut: 0 } }),
  (profile) => ({ ...profile, network: { ...profile.network, delayMax: 2, handshake: [20, 60] } }),
  (profile) => ({ ...profile, disk: { ...profile.disk, slow: 0 } }),
  (profile) => ({ ...profile, disk: { ...profile.disk, failure: 0 } }),
  (profile) => ({ ...profile, disk: { ...profile.disk, saveMin: 1, saveMax: 1 } }),
  (profile) => ({ ...profile, clock: { drift: 0, rounding: 0 } }),
  (profile) => ({ ...profile, settings: { ...profile.settings, electionMax: TIMES.electionMax } }),
  (profile) => ({ ...profile, settings: { ...profile.settings, preVote: true } }),
  (profile) => ({ ...profile, settings: { ...profile.settings, appendBytes: LIMITS.appendBytes } }),
  (profile) => ({ ...profile, settings: { ...profile.settings, appendsInFlight: LIMITS.appendsInFlight } }),
  (profile) => ({ ...profile, settings: { ...profile.settings, windowMin: LIMITS.windowMin } }),
  (profile) => ({ ...profile, settings: { ...profile.settings, uncommittedMax: LIMITS.proposalsInFlight } }),
  (profile) => ({ ...profile, snapshotAfter: LIMITS.logBytesBeforeSnapshot }),
  (profile) => ({ ...profile, restAfter: Infinity }),
  (profile) => ({ ...profile, checksumEvery: LIMITS.checksumEvery }),
  (profile) => ({ ...profile, sessions: SESSIONS }),
  (profile) => ({ ...profile, newBuildAt: Infinity }),
  (profile) => ({ ...profile, lag: 0 }),
  (profile) => ({ ...profile, commandEvery: Math.max(profile.commandEvery, 1_000) }),
]

/** Formats a shrunk schedule as a regression test to paste. Omits parameters that the seed draws anyway. */
export function asTest({ schedule, violation }: Pick<Shrunk, 'schedule' | 'violation'>, drawn: Schedule): string {
  const { seed, profile, faults } = schedule
  const changed = Object.entries(profile).filter(
    ([key, value]) => JSON.stringify(value) !== JSON.stringify(drawn.profile[key as keyof Profile]),
  )
  const lines = [
    `test(${quoted(`seed ${seed}: ${violation.invariant}`)}, async () => {`,
    '  const { violation } = await runSeed({',
    `    seed: ${seed},`,
    ...(changed.length > 0
      ? ['    profile: {', ...changed.map(([key, value]) => `      ${key}: ${literal(value)},`), '    },']
      : []),
    '    faults: [',
    ...faults.map((fault) => `      ${literal(fault)},`),
    '    ],',
    '  })',
    '  expect(violation).toBeNull()',
    '})',
  ]
  return lines.join('\n')
}

function literal(value: unknown): string {
  if (typeof value === 'string') return quoted(value)
  if (Array.isArray(value)) return `[${value.map(literal).join(', ')}]`
  if (typeof value !== 'object' || value === null) return String(value)
  return `{ ${Object.entries(value)
    .map(([key, of]) => `${key}: ${literal(of)}`)
    .join(', ')} }`
}

function quoted(text: string): string {
  return `'${text.replaceAll('\\', '\\\\').replaceAll("'", "\\'")}'`
}
