/** Checks an open cluster panel with more seeds than `collector.long.test.ts`. */
import { test } from 'vitest'
import { checkFirstFrames, checkLiveTranscript } from './panel-checks.ts'

test.each([5, 6])(
  'a transcript built live during an election equals one built afterwards (seed %i)',
  checkLiveTranscript,
)

test.each([2, 3])(
  'a panel shows all tabs from its first frame on, including those that have not reported yet (seed %i)',
  checkFirstFrames,
)
