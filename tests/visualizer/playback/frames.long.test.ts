/** Checks the frames of one run with random faults. */
import { test } from 'vitest'
import { checkFrames } from './frames.ts'

test.each([1])(
  "in a run with random faults, the frame after each step matches the node's real state (seed %i)",
  checkFrames,
)
