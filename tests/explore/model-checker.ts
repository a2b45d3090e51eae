/** One test for each world: the laws hold in every visited state, the number of states is as before, and all expected events occur. */
import { describe, expect, test } from 'vitest'
import { explore } from './search.ts'
import type { World } from './state.ts'

/** Takes at most a second or two. `npm test` explores only these. */
export const isSmall = ({ statesMin }: World): boolean => statesMin < 20_000

export function holdInEveryState(worlds: readonly World[]): void {
  describe('in every state that can be reached the laws hold', () => {
    test.each(worlds)('$name', (world) => {
      const { violation, states, isComplete, events, waiting } = explore(world)
      expect(violation).toBeNull()
      expect(states, 'a world that shrinks proves less').toBeGreaterThanOrEqual(world.statesMin)
      expect(isComplete).toBe(states < world.statesMax)
      for (const [event, seen] of Object.entries(events)) expect(seen, event).toBeGreaterThan(0)
      expect(waiting > 0, 'a living majority that waits for somebody who went').toBe(world.knowsWaiting ?? false)
    })
  })
}
