/** The protocol versions (docs/formats.md). */

/** What HELLO announces. With a higher `min`, an old tab would refuse first, and miss that it must reload (N12b). */
export const PROTOCOL = { min: 3, max: 10 } as const

/** A tab with a lower `protocol.max` is refused, and asks its user to reload (N12a). */
export const OLDEST_PROTOCOL = 10
