/**
 * Opens the room in the page's address, or a new one. A hot reload runs this module again, and the room takes over the
 * new commands.
 */
import { openRoom } from 'flotilla'
import { useSyncExternalStore } from 'react'
import { explainFailure } from './failure.ts'
import { poker } from './poker.ts'
import { read, write } from './storage.ts'

/** In development, the page /flotilla/players shows several players at once. It puts each one's name in the address. */
const name = new URLSearchParams(location.search).get('as') ?? read('poker-name') ?? ''

export const room = await openRoom({ ...poker, me: { name } }).catch(explainFailure)

export const useRoom = () => useSyncExternalStore(room.subscribe, room.getSnapshot)

export function setName(name: string): void {
  write('poker-name', name)
  // An older Firefox may insert the two halves of an emoji one after the other, and a room refuses half a character.
  room.show({ name: name.replace(/\p{Surrogate}/gu, '') })
}

export const nameOf = ({ name }: { name?: string }): string => name?.trim() || 'Somebody'
