/** Checks frames with more seeds than `frames.long.test.ts`. */
import { test } from 'vitest'
import { checkFrames } from './frames.ts'

test.each([3, 5, 6])(
  "in a run with random faults, the frame after each step matches the node's real state (seed %i)",
  checkFrames,
)
