/**
 * Tests that only pair the current code with running code of a release before 1.1.3 are registered in
 * `npm test -- --release`, and when their file is chosen by name. The gate must still open each release's profiles and
 * folders, and run its programs on the current library.
 */
export const RUNS_OLD_PAIRINGS = process.env['FLOTILLA_RELEASE'] === '1'

/** Marks cases of `test.each` as old pairings. */
export const oldPairings = <const T>(...cases: readonly T[]): readonly T[] => (RUNS_OLD_PAIRINGS ? cases : [])
