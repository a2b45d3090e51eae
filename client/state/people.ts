/** The people behind tabs and nodes, as their HELLOs say. They are remembered after they have gone, and over a reload of this page. */
import type { ConnectedTabs, ListMember } from '../../shared/list-client/queries.ts'
import { LIMITS } from '../../shared/limits.ts'
import { isOf } from '../../shared/replica/session-name.ts'
import type { KnownMember, ListRecord, Person as Known } from '../../shared/supervisor/ports.ts'
import { flagOf, flagsOf, HUES, PATTERNS } from '../flags.ts'
import type { Flag, Person } from '../view.ts'
import { calledBy } from '../i18n/default-names.ts'
import { Boats } from './tab-badges.ts'

/** Who is here is stored at most this often. */
const MINUTE_MS = 60_000
/** Whoever was connected within this time has the same list, or nearly. */
const DAY_MS = 24 * 60 * MINUTE_MS
/** Whoever was not connected for this long probably uses the list no longer. */
const MONTH_MS = 30 * DAY_MS

export class People {
  /** The one who was connected last comes last. */
  readonly #members = new Map<string, KnownMember>()
  /** Everybody who was ever connected, by id and with the newest name. The latest arrival comes last. */
  readonly #met = new Map<string, Known>()
  #drawn: ReadonlyMap<string, Person> = new Map()
  /** The nodes of the list in the order in which they became members. */
  #order: readonly string[] = []
  /** Once given, a flag stays, so nobody is called otherwise when others come and go, or are members in another order. */
  #flags = new Map<string, Flag>()
  #isOnlyHere: boolean
  readonly boats = new Boats()

  constructor(record: Pick<ListRecord, 'members' | 'onlyHere'> = {}) {
    this.#isOnlyHere = record.onlyHere ?? false
    for (const member of record.members ?? []) {
      this.#members.set(member.node, member)
      const flag = readFlag(member.flag)
      if (flag !== null) this.#flags.set(member.person.id, flag)
    }
    this.meet([...this.#members.values()].map(({ person }) => person))
    this.#draw([...this.#members.keys()], [], [])
  }

  /** True if it is known that no other browser ever had the list. */
  get isOnlyHere(): boolean {
    return this.#isOnlyHere
  }

  /** Current members first, in their order. With their flags, so that everybody keeps theirs over a reload, and on the front page. */
  get members(): readonly KnownMember[] {
    const inOrder = this.#order.flatMap((node) => this.#members.get(node) ?? [])
    return [...new Set([...inOrder, ...this.#members.values()])].map((member) => ({ ...member, flag: this.#flags.get(member.person.id) }))
  }

  /** Updates who is connected, with the time of the wall clock. Call this before any question. */
  look({ own, tabs }: ConnectedTabs, members: readonly ListMember[], me: Known, wall: number): void {
    this.meetAll(tabs)
    this.meet([me])
    const at = Math.floor(wall / MINUTE_MS) * MINUTE_MS
    for (const { node, told } of members) {
      if (told === null || this.#members.has(node)) continue
      // Whoever was connected has said their newest name.
      if (!this.#met.has(told.id)) this.meet([told])
      this.#note([node], { person: told, device: null, at: null })
    }
    this.#note(own.nodes, { person: me, device: own.device, at })
    // Guests store nothing.
    const storing = tabs.filter(({ votes }) => votes)
    for (const { nodes, person, device } of storing) this.#note(nodes, { person, device, at })
    if ([...members, ...storing.filter(({ nodes }) => nodes.length > 0)].some(({ isHere }) => !isHere)) this.#isOnlyHere = false
    const guests = [...tabs.filter(({ votes }) => !votes).map(({ person }) => person), ...(own.votes ? [] : [me])]
    const here = [me, ...tabs.map(({ person }) => person)]
    this.#draw(
      members.map(({ node }) => node),
      guests,
      here,
    )
  }

  /** Takes in the names of everybody in touch. */
  meetAll(tabs: ConnectedTabs['tabs']): void {
    this.meet(tabs.map(({ person }) => person))
  }

  meet(people: readonly Known[]): void {
    for (const known of people) {
      this.#met.delete(known.id)
      this.#met.set(known.id, known)
    }
    dropFirst(this.#met, LIMITS.peopleKnown)
  }

  person({ id, name }: Known): Person {
    const flag = flagOf(id)
    return this.#drawn.get(id) ?? { id, flag, name: calledBy(this.#met.get(id)?.name ?? name, flag) }
  }

  /**
   * The person whose page submitted the commands of this session. Null if that person was never connected, or has an older build, which
   * does not say.
   */
  ofSession(session: string): Person | null {
    for (const known of this.#met.values()) if (isOf(known.id, session)) return this.person(known)
    return null
  }

  /** The member as it was last connected. Null if it never was. */
  memberOf(node: string): KnownMember | null {
    return this.#members.get(node) ?? null
  }

  /** The person who ran a node last. An unknown person gets the flag and the name of the node itself. */
  ofNode(node: string): Person {
    return this.person(this.#members.get(node)?.person ?? { id: node, name: '' })
  }

  /** Other people who have or had a copy, as far as this browser knows. */
  others(me: Pick<Known, 'id'>): readonly Person[] {
    return peopleOf(this.members, me).map((known) => this.person(known))
  }

  /** Other people with a copy who were last connected days ago. What they changed since then is only in their browsers. */
  missed(me: Known, wall: number): readonly Person[] {
    const lastMet = (id: string): number => Math.max(...this.members.map(({ person, at }) => (person.id === id ? (at ?? 0) : 0)))
    return this.others(me).filter(({ id }) => {
      const since = wall - lastMet(id)
      return since >= DAY_MS && since < MONTH_MS
    })
  }

  #note(nodes: readonly string[], seen: Pick<KnownMember, 'person' | 'device' | 'at'>): void {
    for (const node of nodes) {
      this.#members.delete(node)
      this.#members.set(node, { node, ...seen })
    }
    dropFirst(this.#members, LIMITS.peopleKnown)
  }

  /** `guests` are no members, and `here` are all who are connected. */
  #draw(configured: readonly string[], guests: readonly Known[], here: readonly Known[]): void {
    const isKnown = (node: string): boolean => this.#members.has(node) || configured.includes(node)
    this.#order = [...new Set([...this.#order, ...configured])].filter(isKnown)
    const idsOf = (nodes: readonly string[]): readonly string[] => nodes.flatMap((node) => this.#members.get(node)?.person.id ?? [])
    // Members are admitted in the same order for every tab, so everybody sees the same flags. While one of them is unknown, as its link is
    // not up yet, those after it have no flag to keep.
    const unknown = this.#order.findIndex((node) => !this.#members.has(node))
    const settled = unknown < 0 ? [...idsOf(this.#order), ...guests.map(({ id }) => id)] : idsOf(this.#order.slice(0, unknown))
    const present = new Set([...idsOf(configured), ...here.map(({ id }) => id)])
    // If there are more people than colours, those who are here have different ones.
    const taken = (): ReadonlyMap<string, Flag> =>
      this.#flags.size < HUES.length ? this.#flags : new Map([...this.#flags].filter(([id]) => present.has(id)))
    const untold = settled.filter((id) => !this.#flags.has(id))
    if (untold.length > 0) {
      this.#flags = new Map([...this.#flags, ...flagsOf(untold, taken())])
      dropFirst(this.#flags, LIMITS.peopleKnown)
    }
    const coming = [...present, ...idsOf([...this.#members.keys()])].filter((id) => !this.#flags.has(id))
    const flags = coming.length === 0 ? this.#flags : new Map([...flagsOf(coming, taken()), ...this.#flags])
    this.#drawn = new Map([...flags].map(([id, flag]) => [id, { id, flag, name: calledBy(this.#met.get(id)?.name ?? '', flag) }]))
  }
}

/** The people of a list as its own page names them. */
export function peopleElsewhere(members: readonly KnownMember[], me: { readonly id: string }): readonly Person[] {
  return new People({ members }).others(me)
}

/** The people behind these nodes, each once, without the user. */
function peopleOf(members: readonly KnownMember[], me: { readonly id: string }): readonly Known[] {
  const people = new Map(members.map(({ person }) => [person.id, person]))
  people.delete(me.id)
  return [...people.values()]
}

/** Null if it is missing or from a build with other flags. */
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
