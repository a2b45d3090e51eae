/**
 * A session's name has its owner and the log time of its creation: `t<time in base 36>_<owner>`. Older names have only an owner. The
 * owner is a page, and its first digits are those of the person who opened it.
 */

const NAME = /^t([0-9a-z]{1,10})_([0-9a-z_-]+)$/
/** With the longest time, the name has 40 characters, the limit of an id. */
const OWNER_MAX = 28
/** Enough digits to tell the people of one list apart. The rest tells one page from another. */
const PERSON_DIGITS = 8

export function sessionName(time: number, owner: string): string {
  return `t${Math.floor(time).toString(36)}_${owner.slice(0, OWNER_MAX)}`
}

/** The log time when the session was created, or somewhat earlier. 0 if the name does not say. */
export function birthOf(session: string): number {
  const [, birth] = NAME.exec(session) ?? []
  return birth === undefined ? 0 : Number.parseInt(birth, 36)
}

/** The page that the session belongs to. */
export function ownerOf(session: string): string {
  return NAME.exec(session)?.[2] ?? session
}

/** The owner name for a new page. `minted` must be unique. */
export function ownerFor(person: string, minted: string): string {
  return `${person.slice(0, PERSON_DIGITS)}${minted}`
}

/** The first digits of a person's id, from that id or from one of the person's sessions. Sessions of the first builds name nobody. */
export function personOf(sessionOrId: string): string {
  return ownerOf(sessionOrId).slice(0, PERSON_DIGITS)
}

/** True if the session belongs to a page of this person. False for sessions of builds that did not say. */
export function isOf(person: string, session: string): boolean {
  return person.length >= PERSON_DIGITS && ownerOf(session).startsWith(person.slice(0, PERSON_DIGITS))
}
