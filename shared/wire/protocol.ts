/** The protocol versions. docs/formats.md says what each added. */

/** What HELLO announces. With a higher `min`, an old tab would refuse this one, which would then ask for a reload. */
export const PROTOCOL = { min: 3, max: 10 } as const

/** A tab with a lower `protocol.max` is refused, and asks its user to reload. */
export const OLDEST_PROTOCOL = 10
