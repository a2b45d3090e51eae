/**
 * Defines one test per model: the invariants hold in every visited state, the state count has not shrunk, and all
 * expected events occur.
 */
import { describe, expect, test } from 'vitest'
import { explore } from './search.ts'
import type { Model } from './state.ts'

/** True for models that take at most a second or two. `npm test` checks only these. */
export const isSmall = ({ statesMin }: Model): boolean => statesMin < 20_000

export function testModels(models: readonly Model[]): void {
  describe('model checking', () => {
    test.each(models)('the invariants hold in every visited state of the model $name', (model) => {
      const { violation, states, isComplete, events, waiting } = explore(model)
      expect(violation).toBeNull()
      expect(states, 'the model has fewer states than before, so it proves less').toBeGreaterThanOrEqual(
        model.statesMin,
      )
      expect(isComplete).toBe(states < model.statesMax)
      for (const [event, seen] of Object.entries(events)) expect(seen, event).toBeGreaterThan(0)
      expect(waiting > 0, 'a running majority waits for a node that is gone').toBe(model.knowsWaiting ?? false)
    })
  })
}
