/**
 * A session name holds its creation log time and its owner: `t<time in base 36>_<owner>`. Older names have only the
 * owner. The owner is a page id, which starts with the first digits of the user's id, and may continue with a rank.
 */

const NAME = /^t([0-9a-z]{1,10})_([0-9a-z_-]+)$/
/** With the longest time, the name has 40 characters, the limit of an id. */
const OWNER_MAX = 28
/** Enough digits to distinguish the users of one list. The rest of the owner distinguishes pages. */
const PERSON_DIGITS = 8
/** `r` is no hexadecimal digit, so random digits never read as a rank. At a fixed width, names sort like their ranks. */
const RANK = /^.{1,8}r([0-9a-z]{4})/
const RANK_DIGITS = 4
const RANK_MAX = 36 ** RANK_DIGITS - 1

export function sessionName(time: number, owner: string): string {
  return `t${Math.floor(time).toString(36)}_${owner.slice(0, OWNER_MAX)}`
}

/** The log time at or shortly before the session's creation. 0 for names without a time. */
export function sessionCreatedAt(session: string): number {
  const [, createdAt] = NAME.exec(session) ?? []
  return createdAt === undefined ? 0 : Number.parseInt(createdAt, 36)
}

/** The page that the session belongs to. */
export function ownerOf(session: string): string {
  return NAME.exec(session)?.[2] ?? session
}

/** The owner name for a new page. `uniqueId` must be unique. */
export function ownerFor(person: string, uniqueId: string, rank = 0): string {
  const rankPart = rank === 0 ? '' : `r${Math.min(rank, RANK_MAX).toString(36).padStart(RANK_DIGITS, '0')}`
  return `${person.slice(0, PERSON_DIGITS)}${rankPart}${uniqueId}`
}

/**
 * A logical clock over the sessions of one browser: a session outranks those that had pending commands when it began
 * (C5). Log time cannot order them, because it stands still offline. 0 if the name has no rank.
 */
export function rankOf(session: string): number {
  return Number.parseInt(RANK.exec(ownerOf(session))?.[1] ?? '0', 36)
}

/**
 * Sorts a browser's stored sessions into the order in which their commands were made. Older builds store no rank. Of
 * their sessions, one that is partly agreed had no earlier one left to wait for, and log time is the next best guess.
 */
export function inSessionOrder<S extends { readonly session: string; readonly settled: number }>(
  sessions: readonly S[],
): readonly S[] {
  return sessions.toSorted(
    (a, b) =>
      rankOf(a.session) - rankOf(b.session) ||
      Math.sign(b.settled) - Math.sign(a.settled) ||
      sessionCreatedAt(a.session) - sessionCreatedAt(b.session) ||
      (a.session < b.session ? -1 : 1),
  )
}

/**
 * The user id prefix, from a user id or from one of the user's sessions. Sessions from the earliest builds identify no
 * user.
 */
export function personOf(sessionOrId: string): string {
  return ownerOf(sessionOrId).slice(0, PERSON_DIGITS)
}

/**
 * True if the session belongs to one of this user's pages. False for sessions from builds that did not record the user.
 */
export function isSessionOf(person: string, session: string): boolean {
  return person.length >= PERSON_DIGITS && ownerOf(session).startsWith(person.slice(0, PERSON_DIGITS))
}
