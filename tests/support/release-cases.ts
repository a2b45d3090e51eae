/**
 * Chooses the releases that a test runs with. A pairing runs the current code beside running code of a release. The gate
 * has only those with the previous release. The others are registered in `npm test -- --release`, and when their file is
 * chosen by name.
 */
import { isSince, PREVIOUS_RELEASE, VERSIONS, type Version } from './releases.ts'

export const RUNS_OLD_PAIRINGS = process.env['FLOTILLA_RELEASE'] === '1'

/** Marks cases of `test.each` as old pairings. */
export const oldPairings = <const T>(...cases: readonly T[]): readonly T[] => (RUNS_OLD_PAIRINGS ? cases : [])

/** The releases from `first` on, for a test of their stored data or their programs. */
export const releasesSince = (first: Version): readonly Version[] =>
  VERSIONS.filter((version) => isSince(version, first))

/** The releases from `first` on, for a pairing. */
export const pairedSince = (first: Version): readonly Version[] =>
  releasesSince(first).filter((version) => RUNS_OLD_PAIRINGS || version === PREVIOUS_RELEASE)

/** Each variant with each release, as cases of `test.each`. */
export const withEach = <const T>(variants: readonly T[], versions: readonly Version[]): (readonly [T, Version])[] =>
  versions.flatMap((version) => variants.map((variant) => [variant, version] as const))
