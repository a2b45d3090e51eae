/** Simulates a cluster with two builds, one of which supports a newer level. */
import { expect, test } from 'vitest'
import { runSeed } from './harness/run.ts'

const SEEDS = 6

test('C12, C13: the level is raised once all tabs support it, and older builds then abstain from leading and recover after a reload', async () => {
  let [raised, abstained] = [0, 0]
  for (let seed = 1; seed <= SEEDS; seed++) {
    const { violation } = await runSeed({
      seed,
      profile: { newBuildAt: 0, oldBuilds: 0.4, copies: 0 },
      transition: (transition) => {
        if (transition.type !== 'stepped') return
        for (const input of transition.inputs) {
          if (input.type === 'mark' && input.mark.type === 'level') raised++
          if (input.type === 'abstain') abstained++
        }
      },
    })
    expect(violation, `seed ${seed}`).toBeNull()
  }
  expect(raised).toBeGreaterThan(0)
  expect(abstained).toBeGreaterThan(0)
})
