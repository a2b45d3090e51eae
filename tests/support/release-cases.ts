/**
 * Chooses the releases that a test runs with, so that the gate does not grow with each release. A pairing runs the
 * current code beside running code of a release.
 */
import { isSince, PREVIOUS_RELEASE, releaseOf, VERSIONS, type Version } from './releases.ts'

/** True in `npm test -- --release`, and when test files are chosen by name. Then every release has its cases. */
export const IS_RELEASE_RUN = process.env['FLOTILLA_RELEASE'] === '1'

/**
 * The releases from `first` on, for a test of their stored data or their programs. The gate has the previous release,
 * and those that wrote a new format or are singled out.
 */
export const releasesSince = (first: Version): readonly Version[] =>
  VERSIONS.filter((version) => isSince(version, first) && (IS_RELEASE_RUN || isInGate(version)))

/** Pairings start at 1.0.0, because the pages of earlier releases are only told to reload. */
type PairedVersion = Exclude<Version, `0.${string}`>

/** The releases from `first` on, for a pairing. The gate has only the previous release. */
export const pairedSince = (first: PairedVersion): readonly Version[] =>
  releasesSince(first).filter((version) => IS_RELEASE_RUN || version === PREVIOUS_RELEASE)

/** Each variant with each release, as cases of `test.each`. */
export const withEach = <const T>(variants: readonly T[], versions: readonly Version[]): (readonly [T, Version])[] =>
  versions.flatMap((version) => variants.map((variant) => [variant, version] as const))

function isInGate(version: Version): boolean {
  const { newFormats, singledOutFor } = releaseOf(version)
  return version === PREVIOUS_RELEASE || newFormats !== null || singledOutFor !== undefined
}
