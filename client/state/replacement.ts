/** The page's view of replacing a list's link: what prevents it, the notices, and when to go to the new link. */
import type { ConsentRequest } from '../../shared/list-client/held-copies.ts'
import type { NewLink } from '../../shared/list-client/link-replacement.ts'
import { connectedTabsOf } from '../../shared/list-client/queries.ts'
import { personOf } from '../../shared/replica/session-name.ts'
import type { KnownMember } from '../../shared/supervisor/ports.ts'
import { readLink } from '../../shared/wire/share-link-parser.ts'
import { read, write } from '../storage/web-storage.ts'
import type { OpenList } from '../tab/open-list.ts'
import { endPush } from '../tab/lazy-push.ts'
import { pushChoiceOf, setPushChoice } from '../tab/push-choice.ts'
import type { Notice, OldChanges, Person, Replacement, ReplacementAction, ServerCopy, View } from '../view.ts'
import { inheritSettings, type ListAddress } from './inherit-settings.ts'
import type { People } from './people.ts'

/** A list that this browser continues under another link. */
export interface PreviousList extends ListAddress {
  readonly members?: readonly KnownMember[] | undefined
  /** The user made the new link in this tab. */
  readonly isOwn?: boolean
}

/**
 * In sessionStorage, followed by the room: the user confirmed the replacement in this tab. It survives a reload midway.
 */
const ASKED = 'flotilla:replacing:'
/** In localStorage, followed by the room: how many edits came from an old copy, until the user dismisses the notice. */
const CARRIED = 'flotilla:carried:'

export class ReplacementState {
  readonly #open: OpenList
  readonly #people: People
  readonly #changed: () => void
  #problem: Replacement['problem'] = null
  #ownSecret: string | null = null
  #isCopying = false
  #isNew = false
  /** How many entries of `link.inherited` were handled. */
  #inherited = 0
  #carried: number | null
  readonly #described = new WeakMap<ConsentRequest, OldChanges>()

  constructor(open: OpenList, people: People, changed: () => void) {
    this.#open = open
    this.#people = people
    this.#changed = changed
    const carried = read('localStorage', CARRIED + open.room)
    this.#carried = carried === null ? null : Number(carried)
  }

  /** True if the link was replaced, and this browser is not the one that is still completing it. */
  get isReplaced(): boolean {
    return this.#open.client.link.state.is === 'replaced'
  }

  /** The secret under which this browser has the list now. Null if it has no newer link. */
  get successor(): string | null {
    const { state } = this.#open.client.link
    return state.is === 'replaced' ? state.successor : null
  }

  /** The secret to which the page should go, or null. */
  get next(): string | null {
    return this.#ownSecret ?? this.successor
  }

  /** Call when the page goes to `next`, and pass the result to that list's `inherit`. */
  handOver(): PreviousList {
    const { room, secret } = this.#open
    const isOwn = this.#ownSecret !== null || this.#hasAsked
    write('sessionStorage', ASKED + room, null)
    return { room, secret, members: this.#people.members, isOwn }
  }

  /** Takes over the settings and the names of people. Returns true if a setting or draft was moved. */
  inherit(from: PreviousList, drafts: 'own' | 'all'): boolean {
    this.#isNew ||= from.isOwn === true
    this.#people.inherit(from.members ?? [])
    this.#open.client.names.adopt(this.#people.members)
    if (pushChoiceOf(from.room) !== null && pushChoiceOf(this.#open.room) === null) setPushChoice(this.#open.room, '')
    endPush(from.room).catch(reportError)
    return inheritSettings(from, this.#open, drafts)
  }

  /**
   * Handles the old copies that the list has taken over since the last call. Returns true if the page must read its
   * settings again.
   */
  update(): boolean {
    const { client, room } = this.#open
    let hasMoved = false
    for (const { record, edits } of client.link.inherited.slice(this.#inherited)) {
      hasMoved = this.inherit(record, 'all') || hasMoved
      // A browser that made the link already knows of it.
      if (edits === 0 && client.hadStored) continue
      this.#carried = (this.#carried ?? 0) + edits
      write('localStorage', CARRIED + room, String(this.#carried))
    }
    this.#inherited = client.link.inherited.length
    return hasMoved && !client.hadStored
  }

  /** A replaced list has only its own notice and no recovery, because nothing can be agreed there. */
  addTo(view: View): View {
    const { isReplaced } = this
    if (!isReplaced && view.list.at !== 'here') return view
    const { link, replica } = this.#open.client
    const isUnderWay = this.#isCopying || link.state.is === 'replacing'
    const oldChanges = isReplaced ? null : this.#oldChanges()
    const replacement = {
      isReplaced,
      obstacle: this.#obstacle(view.onServer),
      isUnderWay,
      problem: this.#problem,
      isNew: this.#isNew,
      oldChanges,
    }
    if (!isReplaced) {
      const notices: Notice[] = this.#carried === null ? [] : [{ is: 'new-link', edits: this.#carried }]
      if (oldChanges !== null) notices.push({ is: 'old-changes', by: authorsOf(oldChanges, view.me) })
      return { ...view, replacement, notices: [...view.notices, ...notices] }
    }
    const by = replica.finalSession === null ? null : this.#people.ofSession(replica.finalSession)
    return {
      ...view,
      replacement,
      recovery: null,
      notices: 'items' in view.list ? [{ is: 'replaced', by, wasLate: this.#hasAsked }] : [],
    }
  }

  /** True while closing the page could leave the old link dead, and the new one without a list on the server. */
  needsPage({ replacement, onServer }: View): boolean {
    const isUploading = this.#open.onServer.isUploadDue && (this.#isNew || onServer?.is === 'coming')
    return replacement?.isUnderWay === true || (isUploading && !this.isReplaced)
  }

  dismissNotice(): void {
    this.#carried = null
    write('localStorage', CARRIED + this.#open.room, null)
  }

  action(action: ReplacementAction): void {
    this.#problem = null
    if (action.do === 'open-new-link') return this.#openNewLink(action.link)
    if (action.do === 'answer-old-changes') {
      return void this.#open.client.heldCopies
        .answer(action.copies, action.add)
        .catch(() => this.#report({ ok: false, error: 'storage' }))
    }
    if (action.do === 'own-link') return void this.#continueAlone()
    write('sessionStorage', ASKED + this.#open.room, 'yes')
    const { memory } = this.#open.onServer
    const isEncrypted = memory.facts.isEncrypted === true || (action.encrypt ?? !memory.isReadable)
    void this.#open.client.link.replace(isEncrypted).then((result) => this.#report(result))
  }

  #oldChanges(): OldChanges | null {
    const { request } = this.#open.client.heldCopies
    if (request === null) return null
    const described = this.#described.get(request) ?? describe(request, this.#people)
    this.#described.set(request, described)
    return described
  }

  get #hasAsked(): boolean {
    return read('sessionStorage', ASKED + this.#open.room) !== null
  }

  get #isGuest(): boolean {
    return !connectedTabsOf(this.#open.client).own.votes
  }

  #obstacle(onServer: ServerCopy | null): Replacement['obstacle'] {
    const { client } = this.#open
    if (this.#isGuest) return 'guest'
    if (client.link.isReplaced) return null
    if (!client.status.majority) return 'noMajority'
    // A keeper that misses the final entry would go on serving the old link.
    return onServer?.is === 'away' ? 'noServer' : null
  }

  #openNewLink(text: string): void {
    const pasted = readLink(text, location)
    if ('problem' in pasted) this.#problem = pasted.problem
    else if (pasted.link.secret === this.#open.secret) this.#problem = 'old-link'
    // A guest's copy and pending edits exist only in this tab, so it stays open.
    else if (this.#isGuest) window.open(`#${pasted.link.secret}`, '_blank', 'noopener')
    else location.replace(`#${pasted.link.secret}`)
  }

  async #continueAlone(): Promise<void> {
    if (this.#isCopying || this.#ownSecret !== null) return
    this.#isCopying = true
    const result = await this.#open.client.link.continueAlone()
    this.#isCopying = false
    if (result.ok) this.#ownSecret = result.value
    this.#report(result)
  }

  #report(result: NewLink): void {
    if (!result.ok && result.error !== 'lost') this.#problem = 'not-stored'
    this.#changed()
  }
}

function describe({ copies, changes, people: former }: ConsentRequest, people: People): OldChanges {
  const known = new Map(former.map((one) => [personOf(one.id), people.person(one)]))
  const find = (by: string | null): Person | null => (by === null ? null : (known.get(by) ?? people.ofSession(by)))
  return {
    copies,
    changes: changes.map((one) => ({ ...one, events: one.events.map(({ did, by }) => ({ did, by: find(by) })) })),
  }
}

function authorsOf({ changes }: OldChanges, me: Person): readonly (Person | null)[] {
  const authors = new Map(changes.flatMap(({ events }) => events.map(({ by }) => [by?.id, by] as const)))
  authors.delete(me.id)
  return [...authors.values()]
}
