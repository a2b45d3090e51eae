// This browser's games of Four in a row, and who its user is in each. If site data is blocked, there are none.

const PREFIX = 'flotilla-example-four:'
const PUSH_PREFIX = 'flotilla-example-four-push:'

/** Returns `{ secret, person, wasKept, since }` for each game, the newest first. */
export function myGames() {
  try {
    const keys = Object.keys(localStorage).filter((key) => key.startsWith(PREFIX))
    return keys.map((key) => JSON.parse(localStorage.getItem(key))).toSorted((a, b) => b.since - a.since)
  } catch {
    return []
  }
}

export const myGame = (secret) => myGames().find((game) => game.secret === secret)

export function rememberGame({ secret, me, kept }) {
  const { since = Date.now(), wasKept = false } = myGame(secret) ?? {}
  try {
    localStorage.setItem(PREFIX + secret, JSON.stringify({ secret, person: me.id, wasKept: wasKept || kept, since }))
  } catch {
    // The game works without being listed.
  }
}

export function forgetGame(secret) {
  for (const prefix of [PREFIX, PUSH_PREFIX]) localStorage.removeItem(prefix + secret)
}

/** This browser's push address for the game, or null. */
export function myAddress(secret) {
  try {
    return localStorage.getItem(PUSH_PREFIX + secret)
  } catch {
    return null
  }
}

export function rememberAddress(secret, address) {
  try {
    if (address === null) localStorage.removeItem(PUSH_PREFIX + secret)
    else localStorage.setItem(PUSH_PREFIX + secret, address)
  } catch {
    // The box is then unticked at the next visit.
  }
}
