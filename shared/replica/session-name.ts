/**
 * A session name holds its creation log time and its owner: `t<time in base 36>_<owner>`. Older names have only the
 * owner. The owner is a page id, which starts with the first digits of the user's id.
 */

const NAME = /^t([0-9a-z]{1,10})_([0-9a-z_-]+)$/
/** With the longest time, the name has 40 characters, the limit of an id. */
const OWNER_MAX = 28
/** Enough digits to distinguish the users of one list. The rest of the owner distinguishes pages. */
const PERSON_DIGITS = 8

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
export function ownerFor(person: string, uniqueId: string): string {
  return `${person.slice(0, PERSON_DIGITS)}${uniqueId}`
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
