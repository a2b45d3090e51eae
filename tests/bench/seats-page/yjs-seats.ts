/** Seats in a Yjs document that y-indexeddb stores. */
import { IndexeddbPersistence } from 'y-indexeddb'
import * as Y from 'yjs'
import { given, noteIn } from './seats.ts'

export async function openSeats(
  connect: (server: string, name: string, doc: Y.Doc) => { destroy(): void },
): Promise<void> {
  const name = given.get('room')!
  const doc = new Y.Doc()
  const taken = doc.getMap<string>('taken')
  const seen = new Map<number, number>()
  const note = noteIn(seen)
  taken.observe(({ keysChanged }) => keysChanged.forEach(note))
  await new IndexeddbPersistence(name, doc).whenSynced
  const provider = connect(given.get('server')!, name, doc)
  addEventListener('pagehide', () => provider.destroy())
  const me = String(doc.clientID)
  window.seats = {
    link: name,
    seen,
    take: (seat, text = me) => {
      if (!taken.has(String(seat))) taken.set(String(seat), text)
    },
  }
}
