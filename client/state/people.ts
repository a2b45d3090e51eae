/**
 * Tracks the people behind tabs and nodes, from their HELLO frames and from the names that a keeper passes on. They are
 * remembered after they disconnect and across reloads.
 */
import type { KnownNames } from '../../shared/list-client/known-names.ts'
import type { ConnectedTabs, ListMember } from '../../shared/list-client/queries.ts'
import { LIMITS } from '../../shared/limits.ts'
import { isSessionOf } from '../../shared/replica/session-name.ts'
import type { KnownMember, ListRecord, Person as Known } from '../../shared/supervisor/ports.ts'
import { flagOf, flagsOf, HUES, PATTERNS } from '../flags.ts'
import type { Elsewhere, Flag, Person } from '../view.ts'
import { displayName } from '../i18n/default-names.ts'
import { Boats } from './tab-badges.ts'

/** Last-seen times are rounded to this, so that the stored record changes at most once a minute. */
const MINUTE_MS = 60_000
/** A person who was connected within this time probably has an up-to-date list. */
const DAY_MS = 24 * 60 * MINUTE_MS
/** A person who has not connected for this long has probably stopped using the list. */
const MONTH_MS = 30 * DAY_MS
/** A link scanner has left after this time, allowing for the rounding. */
const BRIEF_VISIT_MS = 2 * MINUTE_MS

export class People {
  /** By node id, most recently connected last. */
  readonly #members = new Map<string, KnownMember>()
  /** Every person seen so far, by id, with their newest name. Most recently seen last. */
  readonly #known = new Map<string, Known>()
  #people: ReadonlyMap<string, Person> = new Map()
  /** The nodes of the list in the order in which they became members. */
  #order: readonly string[] = []
  /** By person id. An assigned flag never changes, so a person's flag name survives membership changes. */
  #flags = new Map<string, Flag>()
  #isOnlyHere: boolean
  readonly #names: { readonly all: KnownNames }
  /** The table that `#known` reflects. */
  #learned: KnownNames | null = null
  readonly boats = new Boats()

  constructor(
    record: Pick<ListRecord, 'members' | 'onlyHere'> = {},
    names: { readonly all: KnownNames } = { all: [] },
  ) {
    this.#names = names
    this.#isOnlyHere = record.onlyHere ?? false
    for (const member of record.members ?? []) {
      this.#members.set(member.node, member)
      const flag = readFlag(member.flag)
      if (flag !== null) this.#flags.set(member.person.id, flag)
    }
    this.remember([...this.#members.values()].map(({ person }) => person))
    this.#learnNames()
    this.#assignFlags(record.members?.map(({ node }) => node) ?? [], [], [])
  }

  /** True if it is known that no other browser ever stored the list. */
  get isOnlyHere(): boolean {
    return this.#isOnlyHere
  }

  /**
   * The known members, current ones first in joining order. Includes their flags, so that these survive a reload and
   * match on the front page.
   */
  get members(): readonly KnownMember[] {
    const inOrder = this.#order.flatMap((node) => this.#members.get(node) ?? [])
    return [...new Set([...inOrder, ...this.#members.values()])].map((member) => ({
      ...member,
      person: this.#known.get(member.person.id) ?? member.person,
      flag: this.#flags.get(member.person.id),
    }))
  }

  /** Records who is connected at wall-clock time `wall`. Call before any query. */
  update({ own, tabs }: ConnectedTabs, members: readonly ListMember[], me: Known, wall: number): void {
    this.rememberTabs(tabs)
    this.remember([me])
    const at = Math.floor(wall / MINUTE_MS) * MINUTE_MS
    for (const { node, reported } of members) {
      if (reported === null || this.#members.has(node)) continue
      // A name from a connected tab is newer than the one in the configuration.
      if (!this.#known.has(reported.id)) this.remember([reported])
      this.#recordMembers([node], { person: reported, device: null, at: null })
    }
    this.#recordMembers(own.nodes, { person: me, device: own.device, at })
    // Guests store nothing.
    const storing = tabs.filter(({ votes }) => votes)
    for (const { nodes, person, device } of storing) this.#recordMembers(nodes, { person, device, at })
    const copies = [...members.filter(({ isGuest }) => !isGuest), ...storing.filter(({ nodes }) => nodes.length > 0)]
    if (copies.some(({ isHere }) => !isHere)) this.#isOnlyHere = false
    const guests = [...tabs.filter(({ votes }) => !votes).map(({ person }) => person), ...(own.votes ? [] : [me])]
    const here = [me, ...tabs.map(({ person }) => person)]
    this.#assignFlags(
      members.map(({ node }) => node),
      guests,
      here,
    )
  }

  /**
   * Remembers the names and flags of the members under an earlier link, for the list's history. They do not count as
   * having this list.
   */
  inherit(members: readonly KnownMember[]): void {
    for (const member of members) {
      const { node, person, device } = member
      if (device === 'server' || this.#members.has(node)) continue
      this.#members.set(node, { ...member, isFormer: true })
      if (!this.#known.has(person.id)) this.remember([person])
      const flag = readFlag(member.flag)
      if (flag !== null && !this.#flags.has(person.id)) this.#flags.set(person.id, flag)
    }
  }

  /** Records the current names of the people behind these tabs. */
  rememberTabs(tabs: ConnectedTabs['tabs']): void {
    this.#learnNames()
    this.remember(tabs.map(({ person }) => person))
  }

  remember(people: readonly Known[]): void {
    for (const known of people) {
      this.#known.delete(known.id)
      this.#known.set(known.id, known)
    }
    dropFirst(this.#known, LIMITS.peopleKnown)
  }

  person({ id, name }: Known): Person {
    const flag = flagOf(id)
    return this.#people.get(id) ?? { id, flag, name: displayName(this.#known.get(id)?.name ?? name, flag) }
  }

  /**
   * The person whose page submitted this session's commands. Null if that person is unknown here, or runs an older
   * build whose session ids do not identify the person.
   */
  ofSession(session: string): Person | null {
    this.#learnNames()
    for (const known of this.#known.values()) if (isSessionOf(known.id, session)) return this.person(known)
    return null
  }

  /** What was known of a member when it was last connected. Null if it never was. */
  memberOf(node: string): KnownMember | null {
    return this.#members.get(node) ?? null
  }

  /** True if this browser has met the node's person only in one brief visit, in which they gave no name. */
  cameOnce(node: string): boolean {
    const { person, device, at = null, firstAt } = this.#members.get(node) ?? {}
    if (person === undefined || device === 'server' || at === null || firstAt === undefined) return false
    const nodes = [...this.#members.values()].filter((member) => member.person.id === person.id)
    return person.name === '' && nodes.length === 1 && at - firstAt <= BRIEF_VISIT_MS
  }

  /** The person who ran a node last. An unknown person gets the flag and the name of the node itself. */
  ofNode(node: string): Person {
    return this.person(this.#members.get(node)?.person ?? { id: node, name: '' })
  }

  /** Other people who have or had a copy, as far as this browser knows. Keepers are left out. */
  others(me: Pick<Known, 'id'>): readonly Person[] {
    const browsers = this.members.filter(({ device, isFormer }) => device !== 'server' && isFormer !== true)
    return peopleOf(browsers, me).map((known) => this.person(known))
  }

  /**
   * Who else has the list. If `isKept` is unknown, as in records of older builds, a keeper among the members counts as
   * present.
   */
  elsewhere(me: Pick<Known, 'id'>, isKept: boolean | undefined): Elsewhere {
    const hadKeeper = this.#keepers.size > 0
    const serverCopy = (isKept ?? hadKeeper) ? 'present' : hadKeeper ? 'former' : undefined
    return { others: this.others(me), onlyHere: this.#isOnlyHere && serverCopy === undefined, serverCopy }
  }

  /**
   * Other people with a copy who were last connected days ago. What they changed since then is only in their browsers.
   */
  missed(me: Known, wall: number): readonly Person[] {
    const lastSeen = (id: string): number =>
      Math.max(...this.members.map(({ person, at }) => (person.id === id ? (at ?? 0) : 0)))
    return this.others(me).filter(({ id }) => {
      const since = wall - lastSeen(id)
      return since >= DAY_MS && since < MONTH_MS
    })
  }

  /** The person ids of the keepers among the known members. */
  get #keepers(): ReadonlySet<string> {
    return new Set([...this.#members.values()].flatMap(({ device, person }) => (device === 'server' ? person.id : [])))
  }

  /** Takes in the table of names, if it has changed. A person with a node has a copy of the list. */
  #learnNames(): void {
    const { all } = this.#names
    if (all === this.#learned) return
    this.#learned = all
    for (const { id, name, node } of all.toReversed()) {
      const person = { id, name }
      this.remember([person])
      if (node !== null && !this.#members.has(node)) this.#recordMembers([node], { person, device: null, at: null })
    }
  }

  #recordMembers(nodes: readonly string[], seen: Pick<KnownMember, 'person' | 'device' | 'at'>): void {
    for (const node of nodes) {
      const known = this.#members.get(node)
      const firstAt = known === undefined || known.at === null ? (seen.at ?? undefined) : known.firstAt
      this.#members.delete(node)
      this.#members.set(node, { node, ...seen, firstAt })
    }
    dropFirst(this.#members, LIMITS.peopleKnown)
  }

  /** Assigns flags and display names. `guests` are not members, and `here` are all connected people. */
  #assignFlags(configured: readonly string[], guests: readonly Known[], here: readonly Known[]): void {
    const isKnown = (node: string): boolean => this.#members.has(node) || configured.includes(node)
    this.#order = [...new Set([...this.#order, ...configured])].filter(isKnown)
    const idsOf = (nodes: readonly string[]): readonly string[] =>
      nodes.flatMap((node) => this.#members.get(node)?.person.id ?? [])
    // Every tab sees members admitted in the same order, so all tabs assign the same flags. While a member's person is
    // unknown (its peer link is not up yet), later members get only provisional flags.
    const unknown = this.#order.findIndex((node) => !this.#members.has(node))
    const settled =
      unknown < 0 ? [...idsOf(this.#order), ...guests.map(({ id }) => id)] : idsOf(this.#order.slice(0, unknown))
    const present = new Set([...idsOf(configured), ...here.map(({ id }) => id)])
    // If there are more people than colours, only those present need distinct ones.
    const taken = (): ReadonlyMap<string, Flag> =>
      this.#flags.size < HUES.length ? this.#flags : new Map([...this.#flags].filter(([id]) => present.has(id)))
    const unassigned = settled.filter((id) => !this.#flags.has(id))
    if (unassigned.length > 0) {
      this.#flags = new Map([...this.#flags, ...flagsOf(unassigned, taken())])
      dropFirst(this.#flags, LIMITS.peopleKnown)
    }
    const provisional = [...present, ...idsOf([...this.#members.keys()])].filter((id) => !this.#flags.has(id))
    const flags = provisional.length === 0 ? this.#flags : new Map([...flagsOf(provisional, taken()), ...this.#flags])
    const keepers = this.#keepers
    const personOf = (id: string, flag: Flag): Person => {
      const name = displayName(this.#known.get(id)?.name ?? '', flag)
      return keepers.has(id) ? { id, flag, name, isServer: true } : { id, flag, name }
    }
    this.#people = new Map([...flags].map(([id, flag]) => [id, personOf(id, flag)]))
  }
}

/** The people behind these nodes, each once, without the user. */
function peopleOf(members: readonly KnownMember[], me: { readonly id: string }): readonly Known[] {
  const people = new Map(members.map(({ person }) => [person.id, person]))
  people.delete(me.id)
  return [...people.values()]
}

/** Parses a stored flag. Null if it is missing or from a build with other flags. */
function readFlag(stored: KnownMember['flag']): Flag | null {
  const [hue, pattern] = [HUES.find((one) => one === stored?.hue), PATTERNS.find((one) => one === stored?.pattern)]
  return hue === undefined || pattern === undefined ? null : { hue, pattern }
}

function dropFirst(all: Map<string, unknown>, max: number): void {
  for (const key of all.keys()) {
    if (all.size <= max) return
    all.delete(key)
  }
}
