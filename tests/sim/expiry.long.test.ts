/**
 * Simulations in which sessions of open tabs expire. Results that cannot be known are reported as unknown, and nothing
 * takes effect twice.
 */
import { expect, test } from 'vitest'
import { SESSIONS } from '../../shared/limits.ts'
import type { SessionLimits } from '../../shared/replica/sessions.ts'
import { runSeed } from './harness/run.ts'

const SEEDS = 4
const FEW: SessionLimits = { ...SESSIONS, count: 3 }
const BRIEF: SessionLimits = { ...SESSIONS, idle: 1_000 }

/**
 * Runs all seeds. Returns the number of commands with an unknown result, of sessions, and of sessions that replaced an
 * expired one.
 */
async function runSeeds(sessions: SessionLimits): Promise<readonly [number, number, number]> {
  const asked = new Set<string>()
  let unknown = 0
  for (let seed = 1; seed <= SEEDS; seed++) {
    const { violation } = await runSeed({
      seed,
      profile: { sessions, machinesMax: 3, pagesMax: 2, arrivals: 4, copies: 0 },
      trace: (line) => {
        if (line.includes(' is given back ')) unknown++
        const session = /asks for (\S+)\.\d+$/.exec(line)?.[1]
        if (session !== undefined) asked.add(`${seed} ${session}`)
      },
    })
    expect(violation, `seed ${seed}`).toBeNull()
  }
  return [unknown, asked.size, [...asked].filter((session) => !session.includes(' t0_')).length]
}

test.each([
  ['few', FEW],
  ['brief', BRIEF],
])(
  'C14 C15 C16 C17: with %s sessions, pages start new sessions, some commands get an unknown result, and all invariants hold',
  async (_, sessions) => {
    const [unknown, asked, begun] = await runSeeds(sessions)
    expect(unknown).toBeGreaterThan(0)
    expect(begun).toBeGreaterThan(SEEDS)
    expect(asked).toBeGreaterThan(begun)
  },
)

test('C14: no command gets an unknown result with the production session limits', async () => {
  expect((await runSeeds(SESSIONS))[0]).toBe(0)
})
