/** The state of one open list for the page. It is not reactive: its owner asks for a view once a frame. */
import type { ListRecord, Person as Known } from '../../shared/supervisor/ports.ts'
import type { PendingCommand } from '../../shared/host/proposals.ts'
import type { ListClientEvents } from '../../shared/list-client/list-client.ts'
import {
  callMe,
  companyOf,
  isElecting,
  isMain,
  isResting,
  lastChangeIn,
  membersIn,
  storedIn,
  theirCarets,
  type Hosting,
} from '../../shared/list-client/queries.ts'
import type { AppliedCommand, United } from '../../shared/list-client/list-replica.ts'
import { commandId, type CommandResult, type CommandId } from '../../shared/list/commands.ts'
import { isOf } from '../../shared/replica/session-name.ts'
import type { Browser } from '../tab/browser.ts'
import type { FlotillaEvent } from '../tab/console.ts'
import { withoutRoom } from '../tab/ports.ts'
import { openList, type OpenList } from '../tab/open-list.ts'
import type { ListView, Notice, View, Typist } from '../view.ts'
import { JoinProgress } from './join-progress.ts'
import { Edits } from './edits.ts'
import { fleetOf, missingTabs, statusIn } from './cluster-view.ts'
import { GoingOnState } from './recovery.ts'
import { Items } from './items.ts'
import { NewsOfOthers } from './activity-feed.ts'
import { hasNoRoom, noticesOf, setTold } from './notices.ts'
import { OwnTabs } from './practice-guide.ts'
import { People } from './people.ts'
import { Refusals } from './refused-edits.ts'
import { ReplacedWords } from './overwritten-text.ts'
import { Takes } from './takes.ts'
import { whoDidWhat, type WhoDidWhat } from './item-history.ts'
import { entriesTaken, type Transition } from '../../shared/host/transition.ts'

/** How long a list that is being closed waits for its pending edits. */
const DRAIN_MS = 500

export class ListState {
  readonly open: OpenList
  readonly edits: Edits
  readonly replaced: ReplacedWords
  readonly goingOn: GoingOnState
  readonly takes: Takes
  readonly #browser: Browser
  readonly #items: Items
  readonly #people: People
  readonly #who: WhoDidWhat
  /** This browser had no room when the page opened, so the list can only come from other tabs. */
  readonly #isWithoutRoom: boolean
  readonly #arrival: JoinProgress
  readonly #dismissed = new Set<Notice['is']>()
  #me: Known
  readonly #news = new NewsOfOthers()
  /** The name that this user gave the list, as long as it is the current one. */
  #ownName: string | null = null
  #hasReported = false
  #arrivalNotices: readonly Notice[] = []
  readonly #majority = new MajorityWatch()
  readonly #ownTabs = new OwnTabs()
  #agreedAt: number | null
  #onDrained: (() => void) | null = null

  private constructor(browser: Browser, open: OpenList, me: Known, record: ListRecord | null, isWithoutRoom: boolean) {
    this.#isWithoutRoom = isWithoutRoom
    this.#agreedAt = record?.agreedAt ?? null
    this.#people = new People(record ?? {})
    this.#browser = browser
    this.open = open
    this.#who = whoDidWhat(open.client, this.#people)
    this.edits = new Edits(open.client, this.#who.deletedBy, new Refusals(open.room))
    this.goingOn = new GoingOnState(open.client, this.edits, () => browser.clock.now())
    this.#me = me
    this.takes = new Takes({
      client: open.client,
      edits: this.edits,
      personOf: (session) => this.#people.ofSession(session),
      isMine: (session) => this.#isMine(session),
      now: () => browser.clock.wall(),
    })
    this.#items = new Items(open.client.replica.lastApplied, this.takes)
    this.replaced = new ReplacedWords(open.room, me.id, (session) => open.client.proposals.isOwn(session))
    this.#arrival = new JoinProgress(open, browser.clock.now())
  }

  /** `tell` is called often, so handle it at most once a frame. */
  static async of(browser: Browser, secret: string, tell: (event: FlotillaEvent) => void): Promise<ListState> {
    let state: ListState | null = null
    // Results of edits from before a reload may arrive while the stored log is replayed, before the state object exists.
    const early: (readonly [PendingCommand, CommandResult])[] = []
    const earlier: AppliedCommand[] = []
    const asked = Promise.all([browser.registry.person(), browser.registry.lists()])
    asked.catch(() => {}) // Handled below, where `open` can be closed.
    const told: ListClientEvents = {
      settled: (...settled) => void (state === null ? early.push(settled) : state.settled(...settled)),
      applied: (applied) => {
        if (state !== null) state.heard(applied)
        else if (applied.replaced !== null) earlier.push(applied)
        tell({ type: 'agreed', id: commandId(applied.session, applied.seq), result: applied.result })
      },
      moved: (upTo) => state?.moved(upTo),
      united: (united) => state?.united(united),
      transition: (transition) => {
        // If this tab hosts several nodes, only the main one counts.
        if (state === null || !isMain(state.open.client, transition.node)) return
        for (const id of commandsReceived(transition)) tell({ type: 'received', id })
      },
    }
    const changed = (): void => tell({ type: 'changed' })
    let open = await openList(browser, secret, changed, told)
    const isWithoutRoom = hasNoRoom(open.client.phase)
    if (isWithoutRoom) {
      // The stored list cannot be opened, but other tabs may have it.
      open.leave()
      open = await openList(withoutRoom(browser), secret, changed, told)
    }
    const [me, lists] = await asked.catch((error: unknown) => {
      open.leave()
      throw error
    })
    state = new ListState(browser, open, me, lists.find(({ room }) => room === open.room) ?? null, isWithoutRoom)
    for (const [command, result] of early) state.settled(command, result)
    for (const applied of earlier) state.replaced.heard(applied)
    return state
  }

  /** Whether the view can change without any event. */
  get isRestless(): boolean {
    return this.#arrival.isRestless || this.#majority.missingSince !== null
  }

  /** What competes with drawing. */
  get work(): { readonly isElecting: boolean; readonly tabs: number } {
    return { isElecting: isElecting(this.open.client), tabs: membersIn(this.open.client).length }
  }

  /** True if the cluster rests because nobody uses the list. */
  get isResting(): boolean {
    return isResting(this.open.client)
  }

  settled(command: PendingCommand, result: CommandResult): void {
    this.edits.settled(command, result)
    this.takes.settled(command, result)
    if (this.open.client.proposals.count === 0) this.#onDrained?.()
  }

  /** Gives pending edits a moment to be agreed. Otherwise they wait in the outbox until the list is opened again, and a guest has none. */
  async drain(): Promise<void> {
    const { pending, leader } = this.open.client.status
    if (pending === 0 || leader === null) return
    const { clock } = this.#browser
    await new Promise<void>((resolve) => {
      this.#onDrained = resolve
      clock.wake(clock.now() + DRAIN_MS, resolve)
    })
  }

  united(united: United): void {
    for (const id of united.changes) this.#items.changed(id, united.index)
    if (this.#arrival.isHere) this.goingOn.united(united, this.#me.id, this.#people)
  }

  moved(upTo: number): void {
    this.#items.moved(upTo)
    this.replaced.moved(upTo)
  }

  callMe(name: string): void {
    this.#me = { ...this.#me, name }
    this.#browser.registry.setPersonName(name).catch(() => {}) // The name then holds for as long as this tab is open.
    callMe(this.open.client, this.#me)
  }

  /** An ordinary edit of the current text. So nobody loses anything, and it can be undone. */
  useOther(id: string): void {
    const mine = this.replaced.all.get(id)
    const there = this.edits.look().overlay.items.find((item) => item.id === id)
    if (mine === undefined || there === undefined) return
    this.replaced.drop(id)
    this.edits.do({ type: 'edit', id, revision: there.revision, was: there.text, text: mine.text }, 'edit')
  }

  dismiss(notice: Notice['is']): void {
    this.#dismissed.add(notice)
    setTold(notice)
  }

  view(isPanelOpen = false): View {
    const [{ client }, status] = [this.open, statusIn(this.open)]
    const now = this.#browser.clock.now()
    this.#people.look(companyOf(client), membersIn(client), this.#me, this.#browser.clock.wall())
    if (!client.isMoving) this.#watchMajority(status.majority, status.pending, now)
    const list = this.#list(now)
    const isLive = list.at === 'here'
    const fleet = fleetOf(this.open, status, this.#people, this.#me)
    return {
      list,
      me: this.#people.person(this.#me),
      fleet,
      elsewhere: { others: this.#people.others(this.#me), onlyHere: this.#people.isOnlyHere },
      onServer: this.open.onServer.look(fleet.tabs, isLive),
      missed: this.#people.missed(this.#me, this.#browser.clock.wall()),
      notices: noticesOf({
        client,
        status,
        fleet,
        now,
        withoutMajoritySince: isLive ? this.#majority.missingSince : null,
        isWithoutRoom: this.#isWithoutRoom,
        isPrivate: this.#browser.isPrivate(),
        isOutdated: this.#browser.newerBuild.isReady(),
        hasList: isLive,
        isTooOld: this.open.isTooOld(),
        heldBy: this.open.faults?.heldBy?.name ?? null,
        ownTabs: this.open.faults && this.#ownTabs.look(fleet, isPanelOpen),
        unnamed: this.#me.name.trim() === '' ? this.#people.person(this.#me) : null,
        arriving: this.#arrivalNotices,
        dismissed: this.#dismissed,
      }),
      goingOn: this.goingOn.view({
        status,
        fleet,
        missing: missingTabs(this.#arrival.missing, this.#people, this.#me),
        unledSince: this.#majority.missingSince,
        hasList: isLive,
        agreedAt: this.#agreedAt,
        now,
        wall: this.#browser.clock.wall(),
      }),
      typing: typistsIn(client, this.#people, this.#me),
      stored: (item) => this.#items.stored(item, storedIn(client)),
      ...this.#who,
      toasts: this.edits.toasts,
      returned: this.edits.returned,
      news: this.#news.all,
      can: { edit: isLive, take: isLive && this.takes.can, undo: this.edits.canUndo, redo: this.edits.canRedo },
    }
  }

  /** What the front page and the next start need to know. */
  record(): Omit<ListRecord, 'visitedAt'> | null {
    const { room, secret, client } = this.open
    if (!this.#arrival.isHere) return null
    // With pending edits, as the list's own page counts them.
    const { name, items } = this.edits.look().overlay
    const { members, isOnlyHere: onlyHere } = this.#people
    return { room, secret, name, items: items.length, pending: client.proposals.count, agreedAt: this.#agreedAt, onlyHere, members }
  }

  /** Logs why a node stopped, for people who open the console. The page itself explains what that means for the user. */
  #reportStop(): void {
    const { phase } = this.open.client
    if (phase.at !== 'stopped' || this.#hasReported) return
    this.#hasReported = true
    // oxlint-disable-next-line no-console -- a broken invariant must be loud
    console.error('Flotilla: this tab stopped', phase.why)
  }

  #list(now: number): ListView {
    const { client } = this.open
    const { overlay, own } = this.edits.look()
    const drawn = this.#items.draw(overlay, own, storedIn(client), this.edits.refused)
    const items = this.#items.withOthers(drawn, this.replaced.all, (session) => this.#people.ofSession(session))
    const { name } = overlay
    this.#reportStop()
    if (client.phase.at === 'stopped' && !this.#goesOnInMemory) return { at: 'stopped', name, items }
    const stage = this.#arrival.look(now)
    this.#arrivalNotices = this.#arrival.notices(stage, this.#people)
    if (stage.at === 'here') this.#agreedAt ??= lastChangeIn(client)
    if (stage.at === 'reading') return { at: 'reading', ...stage.page, from: this.#people.person(stage.page.from) }
    if (stage.at === 'looking' || stage.at === 'waiting') return stage
    return stage.at === 'here' ? { at: 'here', name, items } : { ...stage, from: this.#people.person(stage.from), name, items }
  }

  /** Without room in this browser, edits are kept as long as this tab is open. */
  get #goesOnInMemory(): boolean {
    return this.#arrival.isHere && hasNoRoom(this.open.client.phase)
  }

  #watchMajority(isThere: boolean, pending: number, now: number): void {
    if (!isThere) this.edits.outdate('in-touch-again')
    const agreed = this.#majority.look(isThere, pending, now)
    const withOthers = companyOf(this.open.client).tabs.length > 0
    if (agreed > 0) this.edits.toast({ is: 'in-touch-again', agreed, withOthers })
  }

  /** Also of another tab of this user. */
  #isMine(session: string): boolean {
    return this.open.client.proposals.isOwn(session) || isOf(this.#me.id, session)
  }

  /** A name has no revision, so it is unknown whether the person who replaced it had seen it. The person who gave the old name is told. */
  #heardName(name: string, session: string): void {
    if (!this.#arrival.isHere) return
    const isMine = this.#isMine(session)
    if (!isMine && this.#ownName !== null && this.#ownName !== name)
      this.edits.toast({ is: 'renamed', by: this.#people.ofSession(session), mine: this.#ownName })
    this.#ownName = isMine ? name : null
  }

  /** Also called while a stored log is replayed. Only later changes are news. */
  heard(applied: AppliedCommand): void {
    const { session, command, result, index } = applied
    this.replaced.heard(applied)
    if (result.ok && result.id !== null) this.#items.changed(result.id, index)
    if (this.#arrival.isHere) this.#agreedAt = this.#browser.clock.wall()
    if (command.type === 'rename' && result.ok) this.#heardName(command.name, session)
    const { client } = this.open
    if (!this.#arrival.isHere || client.proposals.isOwn(session) || !result.ok) return
    this.#people.meetAll(companyOf(client).tabs)
    const text = result.id === null ? null : (client.replica.agreed.order.find(result.id)?.item.text ?? null)
    this.#news.add(command, { by: this.#people.ofSession(session), item: result.id, text })
    this.takes.heard(applied)
  }
}

/** Measures how long this tab has been without a majority, and counts the edits that it kept meanwhile. */
class MajorityWatch {
  /** Null while a majority is connected. */
  #missingSince: number | null = null
  #kept = 0

  get missingSince(): number | null {
    return this.#missingSince
  }

  /**
   * Once all edits that were kept without a majority are agreed, returns their number. Otherwise 0. `pending`: the number of edits that
   * are not agreed yet.
   */
  look(isThere: boolean, pending: number, now: number): number {
    if (!isThere) {
      this.#missingSince ??= now
      this.#kept = Math.max(this.#kept, pending)
      return 0
    }
    this.#missingSince = null
    const agreed = pending === 0 ? this.#kept : 0
    if (pending === 0) this.#kept = 0
    return agreed
  }
}

/** The commands that a node received in this turn. They may still be replaced. */
function commandsReceived(transition: Transition): readonly CommandId[] {
  return entriesTaken(transition).flatMap(({ body }) => {
    if (body.type !== 'command') return []
    const { session, seq } = body.command.header
    return [commandId(session, seq)]
  })
}

// Who types where in other tabs, as the page shows it.

function typistsIn(client: Hosting, people: People, me: { readonly id: string }): readonly Typist[] {
  return theirCarets(client).map(({ tab, person, item, at }) => ({ tab, by: people.person(person), me: person.id === me.id, item, at }))
}
