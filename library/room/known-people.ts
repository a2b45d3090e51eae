/** Who hosted which node of a room, so that people can be named while they are away. */
import type { PeerTab } from '../../shared/host/routes.ts'

/** Texts by room. Without them, absent people are known by their ids. */
export interface Notes {
  get(room: string): string | null | undefined
  set(room: string, text: string): void
}

/** Someone who was here. The name is theirs if what they show has one. */
export interface KnownPerson {
  readonly id: string
  readonly name?: string
}

interface RememberedNames {
  /** When the room was last open here, in ms since 1970. */
  readonly at: number
  /** By the node that they hosted. */
  readonly people: Readonly<Record<string, KnownPerson>>
}

export class Names {
  readonly #notes: Notes
  readonly #room: string
  #people: Readonly<Record<string, KnownPerson>>
  #stored = ''

  constructor(notes: Notes, room: string) {
    this.#notes = notes
    this.#room = room
    this.#people = read(notes.get(room))?.people ?? {}
  }

  of(node: string): KnownPerson | null {
    return this.#people[node] ?? null
  }

  /** Only members of the room are kept. */
  note(peers: readonly PeerTab[], members: ReadonlySet<string>, nameOf: (peer: PeerTab) => string | undefined): void {
    const met = peers.flatMap((peer) => {
      const [name, { id }] = [nameOf(peer), peer.hello.person]
      return peer.hello.hosted.map(({ node }) => [node, name === undefined ? { id } : { id, name }] as const)
    })
    const all = Object.entries({ ...this.#people, ...Object.fromEntries(met) })
    this.#people = Object.fromEntries(all.filter(([node]) => members.has(node)))
    const text = JSON.stringify(this.#people)
    if (text === this.#stored) return
    this.#stored = text
    this.#notes.set(this.#room, JSON.stringify({ at: Date.now(), people: this.#people }))
  }
}

function read(text: ReturnType<Notes['get']>): RememberedNames | null {
  try {
    const value = JSON.parse(text ?? 'null') as RememberedNames | null
    return typeof value?.at === 'number' && typeof value.people === 'object' ? value : null
  } catch {
    return null
  }
}

/** When the room of this note was last open. Zero if the note is none. */
export const openAt = (text: ReturnType<Notes['get']>): number => read(text)?.at ?? 0
