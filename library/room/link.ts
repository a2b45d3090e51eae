/** The link of a room. Its secret comes after the `#`, which browsers never send to a server. */
import { isSecret } from '../../shared/wire/share-link.ts'

/** The secret in a link, or in the page's address. Null if a new room is wanted. */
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

/** Keeps the room in the page's address, also after a link within the page. If somebody opens another room here, the page begins again. */
export function nameInAddress(secret: string): () => void {
  const name = (): void => history.replaceState(history.state, '', `#${secret}`)
  const changed = (): void => {
    const other = location.hash.slice(1)
    if (isSecret(other) && other !== secret) location.reload()
    else name()
  }
  name()
  addEventListener('hashchange', changed)
  return () => removeEventListener('hashchange', changed)
}
