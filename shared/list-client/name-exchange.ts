/**
 * Stores a member's table of names, and exchanges it with the list's keeper, so that people who are never connected
 * together know each other's names (K23). A keeper's HELLO has its whole table, and a page's only what that lacks.
 */
import type { Host } from '../host/host.ts'
import type { Millis } from '../host/ports.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import type { KnownMember } from '../supervisor/ports.ts'
import { putFact } from '../supervisor/records.ts'
import type { Hello } from '../wire/hello.ts'
import { decodeNames, encodeNames, mergeNames, namesMissingFrom, observeNames, type KnownNames } from './known-names.ts'

/** A HELLO goes to every peer, and a large group changes the table with each arrival. */
const RESEND_INTERVAL: Millis = 2_000

interface NamesClient {
  readonly host: Host
  readonly link: { readonly isReplaced: boolean }
}

export class NameExchange {
  readonly #options: Pick<SupervisorOptions, 'registry' | 'room' | 'clock'>
  readonly #isKeeper: boolean
  #client: NamesClient | null = null
  #all: KnownNames = []
  /** `#all` as text. */
  #text = encodeNames([])
  /** Null until the registry has been read. */
  #storedText: string | null = null
  /** The peers' HELLOs that `#all` reflects. */
  #hellos: readonly Hello[] = []
  #offered: KnownNames | undefined
  #hadName = false
  #resentAt: Millis = -Infinity
  #cancelResend: (() => void) | null = null

  constructor(options: SupervisorOptions) {
    this.#options = options
    this.#isKeeper = options.device === 'server'
  }

  /** The same array until it changes. */
  get all(): KnownNames {
    return this.#all
  }

  /** HELLO's `names`. */
  get offered(): KnownNames | undefined {
    return this.#isKeeper ? this.#all : this.#offered
  }

  /** Call with the fact `names`, before the first HELLO. Only the first call counts. */
  load(stored: string | null): void {
    if (this.#storedText !== null) return
    this.#all = decodeNames(stored)
    this.#storedText = this.#text = encodeNames(this.#all)
  }

  start(client: NamesClient): void {
    this.#client = client
    this.update()
  }

  /** Adds the people whom this browser met before it had the table, or under an earlier link. */
  adopt(members: readonly KnownMember[]): void {
    const met = members
      .filter(({ person, device }) => device !== 'server' && person.name !== '')
      .filter(({ person }) => !this.#all.some(({ id }) => id === person.id))
      .map(({ person: { id, name }, node, at, isFormer }) => ({ id, name, node: isFormer ? null : node, at: at ?? 0 }))
    if (met.length === 0) return
    this.#set(mergeNames(this.#all, met))
    this.#store()
  }

  /** Call whenever the client may have changed. */
  update(): void {
    const hellos = this.#client?.host.routes.peers.map(({ hello }) => hello)
    if (hellos === undefined) return
    if (hellos.length !== this.#hellos.length || hellos.some((hello, at) => hello !== this.#hellos[at])) {
      this.#hellos = hellos
      // Keepers hear only pages. Two keepers would swap their times for ever.
      const sources = hellos.filter((hello) => isFromKeeper(hello) !== this.#isKeeper)
      const merged = sources.reduce((all, { names }) => (names ? mergeNames(all, names) : all), this.#all)
      const pages = hellos.filter((hello) => !isFromKeeper(hello))
      this.#set(observeNames(merged, pages, this.#options.clock.wall()))
    }
    this.#recordClearedName()
    this.#store()
  }

  close(): void {
    this.#client = null
    this.#cancelResend?.()
  }

  /** A keeper ignores a nameless person whom it does not know, and would then take the old name from another page. */
  #recordClearedName(): void {
    const { id, name } = this.#client!.host.person
    const known = this.#all.find((entry) => entry.id === id)
    const isCleared = name === '' && (this.#hadName || (known !== undefined && known.name !== ''))
    this.#hadName = name !== ''
    if (!isCleared) return
    const at = Math.max(Math.floor(this.#options.clock.wall()), known?.at ?? 0)
    this.#set(mergeNames(this.#all, [{ id, name, node: known?.node ?? null, at }]))
  }

  #set(names: KnownNames): void {
    const text = encodeNames(names)
    const isChanged = text !== this.#text
    if (isChanged) [this.#all, this.#text] = [names, text]
    if (this.#isKeeper ? isChanged : this.#updateOffer()) this.#resendHello()
  }

  /** Returns true if the offer has changed. A keeper hears the names of connected people itself. */
  #updateOffer(): boolean {
    const people = [this.#client?.host.person, ...this.#hellos.map(({ person }) => person)]
    const named = new Set(people.flatMap((person) => (person?.name ? [person.id] : [])))
    const unheard = this.#all.filter(({ id }) => !named.has(id))
    // A keeper of an older build sends no table, and would ignore an offer.
    const tables = this.#hellos.flatMap((hello) => (isFromKeeper(hello) && hello.names ? [hello.names] : []))
    const missing = new Set(tables.flatMap((table) => namesMissingFrom(table, unheard)))
    const before = encodeNames(this.#offered ?? [])
    this.#offered = missing.size === 0 ? undefined : [...missing]
    return encodeNames([...missing]) !== before
  }

  #resendHello(): void {
    const { clock } = this.#options
    // Never at once, because this may be within a node's step.
    this.#cancelResend ??= clock.wake(Math.max(clock.now(), this.#resentAt + RESEND_INTERVAL), () => {
      this.#cancelResend = null
      this.#resentAt = clock.now()
      this.#client?.host.resendHello()
    })
  }

  /** A record without the list would outlast a visit to an empty link, and keep a server from forgetting it (K10b). */
  #store(): void {
    if (this.#client === null || this.#text === this.#storedText) return
    const { host, link } = this.#client
    if (host.options.replica.lastApplied === 0 || link.isReplaced) return
    const { registry, room } = this.#options
    this.#storedText = this.#text
    putFact(registry, room, 'names', this.#text).catch(() => {}) // The next change writes all, and peers have them too.
  }
}

const isFromKeeper = ({ device }: Hello): boolean => device === 'server'
