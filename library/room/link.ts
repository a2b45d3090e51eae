/** The share link of a room. Its secret is in the fragment, which browsers never send to a server. */
import { isSecret } from '../../shared/wire/share-link.ts'

/**
 * The secret in `link`, or in the page's URL if `link` is undefined. Null if it is empty, which asks for a new room. Throws if it is
 * malformed.
 */
export function secretIn(link: string | undefined): string | null {
  const text = link ?? location.hash
  const secret = text.slice(text.indexOf('#') + 1)
  if (secret === '') return null
  if (isSecret(secret)) return secret
  if (link !== undefined) throw new Error(`"${link}" is no link of a room. Copy the whole link, or give '' for a new room.`)
  throw new Error(`The address ends in "${text}", which is no room. If the page uses it for something else, give openRoom a \`link\`.`)
}

export function linkTo(secret: string): string {
  return new URL(`#${secret}`, location.href).href
}

/**
 * Pins the room's secret in the page's URL, also after in-page navigation. If the user enters another room's link, the page reloads.
 * Returns a function that stops this.
 */
export function pinSecretInUrl(secret: string): () => void {
  // The full URL, because a bare fragment would resolve against the page's <base>.
  const writeSecret = (): void => history.replaceState(history.state, '', linkTo(secret))
  const changed = (): void => {
    const other = location.hash.slice(1)
    if (isSecret(other) && other !== secret) location.reload()
    else writeSecret()
  }
  writeSecret()
  addEventListener('hashchange', changed)
  return () => removeEventListener('hashchange', changed)
}
