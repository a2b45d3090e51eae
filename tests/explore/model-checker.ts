/** One test for each world: the laws hold in every visited state, the number of states is as before, and all expected events occur. */
import { describe, expect, test } from 'vitest'
import { explore } from './search.ts'
import type { Model } from './state.ts'

/** Takes at most a second or two. `npm test` explores only these. */
export const isSmall = ({ statesMin }: Model): boolean => statesMin < 20_000

export function holdInEveryState(models: readonly Model[]): void {
  describe('in every state that can be reached the laws hold', () => {
    test.each(models)('$name', (model) => {
      const { violation, states, isComplete, events, waiting } = explore(model)
      expect(violation).toBeNull()
      expect(states, 'a world that shrinks proves less').toBeGreaterThanOrEqual(model.statesMin)
      expect(isComplete).toBe(states < model.statesMax)
      for (const [event, seen] of Object.entries(events)) expect(seen, event).toBeGreaterThan(0)
      expect(waiting > 0, 'a living majority that waits for somebody who went').toBe(model.knowsWaiting ?? false)
    })
  })
}
