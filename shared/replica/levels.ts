/**
 * A level has two parts, which rise independently: a base level and a format (O11). Lists are always at format 1. Each
 * further format adds an offset, so builds that know of no formats see a level that they lack, and stop.
 */
const FORMAT_OFFSET = 2 ** 50

interface Levels {
  readonly min: number
  readonly max: number
}

export const baseLevel = (level: number): number => level % FORMAT_OFFSET
export const formatOf = (level: number): number => 1 + Math.floor(level / FORMAT_OFFSET)

/** `level`, raised to `format` if it is at a lower one. */
export const withFormat = (level: number, format: number): number =>
  level + Math.max(0, format - formatOf(level)) * FORMAT_OFFSET

/** The higher base level at the higher format. */
export function joinLevels(a: number, b: number): number {
  return withFormat(Math.max(baseLevel(a), baseLevel(b)), formatOf(Math.max(a, b)))
}

/**
 * True unless `level` is too new for a build. A room's member gives its newest format as `min`, which older builds pass
 * on unread.
 */
export function reaches({ min, max }: Levels, level: number): boolean {
  return baseLevel(level) <= baseLevel(max) && formatOf(level) <= min
}
