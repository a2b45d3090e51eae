/**
 * The same list with Yjs, in the usual combination: y-webrtc between tabs, y-indexeddb for storage, and each item is
 * drawn when it arrives.
 */
import { IndexeddbPersistence } from 'y-indexeddb'
import { WebrtcProvider } from 'y-webrtc'
import * as Y from 'yjs'

declare global {
  interface Window {
    y: {
      /** Adds an item and returns its id. */
      add(text: string): string
      /** When this tab had the item, by the clock that all browsers of this machine share. */
      readonly seen: ReadonlyMap<string, number>
    }
  }
}

interface Item {
  readonly id: string
  readonly text: string
}

const [room, signaling] = location.hash.slice(1).split(',') as [string, string]
const list = document.createElement('ul')
document.body.append(list)
const doc = new Y.Doc()
const items = doc.getArray<Item>('items')
const seen = new Map<string, number>()
let undrawn: Item[] = []

items.observe((event) => {
  const now = performance.timeOrigin + performance.now()
  const fresh = event.changes.delta.flatMap(({ insert }) => (insert ?? []) as Item[])
  for (const { id } of fresh) seen.set(id, now)
  if (undrawn.length === 0) requestAnimationFrame(draw)
  undrawn.push(...fresh)
})

function draw(): void {
  const rows = undrawn.map(({ text }) => Object.assign(document.createElement('li'), { textContent: text }))
  undrawn = []
  list.append(...rows)
}

const storage = new IndexeddbPersistence(room, doc)
await storage.whenSynced
// All defaults except the servers, which would be outside this machine.
const provider = new WebrtcProvider(room, doc, { signaling: [signaling], peerOpts: { config: { iceServers: [] } } })
addEventListener('pagehide', () => provider.destroy())

window.y = {
  seen,
  add(text) {
    const id = crypto.randomUUID()
    items.push([{ id, text }])
    return id
  },
}
