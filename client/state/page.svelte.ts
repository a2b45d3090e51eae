/** The page's reactive state: the screen that the URL selects, updated at most once per animation frame. */
import { formatLink, parseFragment, type ShareLink, type LinkPage } from '../../shared/wire/share-link.ts'
import { NotStored, type HeldLock } from '../../shared/supervisor/ports.ts'
import { NameChannel } from '../tab/name-channel.ts'
import { isAppStart, lastShown } from '../tab/installed-app.ts'
import { LeaveGuard } from '../tab/leave-guard.ts'
import { newAddress } from '../tab/moved-site.ts'
import { currentAddress, replaceFragment } from '../tab/print-address.ts'
import { goToSignIn } from '../tab/sign-in.ts'
import type { Browser } from '../tab/browser.ts'
import type { FlotillaEvent, Listeners } from '../tab/console.ts'
import type { OpenList } from '../tab/open-list.ts'
import type {
  DuplicateNamer,
  FoundLinks,
  FrontProblem,
  FrontScreen,
  ListCopy,
  PracticeScreen,
  Screen,
  Action,
} from '../view.ts'
import {
  EMPTY_FRONT,
  linkTo,
  personOf,
  summaries,
  creationProblem,
  guestProblem,
  type StoredSummary,
} from './front-page.ts'
import { FrontImport } from './front-import.ts'
import { FrontUpdates } from './front-updates.ts'
import { ListRecordWriter } from './list-metadata.ts'
import type { ListState } from './list-state.ts'
import type { Lists } from './list-api.ts'
import type { PreviousList } from './replacement.ts'
import { RenderScheduler, documentFrames } from './render-scheduler.ts'
import { PageFreeze } from './page-freeze.ts'
import { isPageAction, type PageAction } from './page-actions.ts'
import { cleanFragment, isLink, isLinkAsName, readAddress, readLink } from '../../shared/wire/share-link-parser.ts'

const POLL_MS = 250
/** The polling interval while no list is open or the cluster is idle. */
const IDLE_POLL_MS = 1_000

class NotLoaded extends Error {}

function problemOf(error: unknown): FrontProblem {
  if (error instanceof NotLoaded) return 'not-loaded'
  return error instanceof NotStored && error.reason.type === 'full' ? 'storage-full' : 'no-storage'
}

export class Page {
  readonly #browser: Browser
  readonly #load: () => Promise<Lists>
  readonly #beforeListCloses: () => void
  readonly listeners: Listeners = new Set()
  readonly freeze = new PageFreeze(() => this.#suspendList())
  /** The room of the list with which the installed app starts, until the registry has been read. */
  #resuming = isAppStart() ? lastShown() : null
  /** Null while the list that the URL names is being opened. */
  #screen = $state.raw<Screen | null>(
    practiceScreen() ?? (isLink(readAddress(location)) || this.#resuming !== null ? null : EMPTY_FRONT),
  )
  #front: FrontScreen = EMPTY_FRONT
  readonly #frontUpdates: FrontUpdates
  readonly #import = new FrontImport(() => this.#renderScheduler.requestRender())
  /** On while a link is being replaced, and until the server has the successor (G27). */
  readonly #leaveGuard = new LeaveGuard()
  readonly #nameChannel = new NameChannel((name) => this.#list?.followName(name))
  #list: ListState | null = null
  /** Keeps other tabs from deleting the open list, also while this page is frozen. */
  #openLock: HeldLock | null = null
  #dispatchListAction: Lists['actionOfList'] | null = null
  /** The secret of the list that is open or being opened. */
  #secret: string | null = null
  /** Counts URL changes, so that a list whose opening was overtaken by a later navigation is closed again. */
  #navigations = 0
  /** Resolves once the lists that were open before have closed. */
  #closed: Promise<unknown> = Promise.resolve()
  #problem: FrontProblem | null = null
  #added: FoundLinks | null = null
  #movedTo: string | null = null
  readonly #renderScheduler = new RenderScheduler(
    documentFrames,
    () => this.#publish(),
    () => this.#list?.work ?? null,
  )
  #recordWriter: ListRecordWriter | null = null
  #openedPanel = false
  /** The secret of the list that the user opened to rename it. */
  #toRename: string | null = null
  #isCreating = false
  #isDuplicating = false
  /** True while the sheet for moving to another device is open. */
  #isMoving = false
  /** The secret of a kept list's duplicate, until it has opened. */
  #duplicateOfKept: string | null = null
  /** The timer that polls for view changes caused only by the passing of time. */
  #nextPoll: { readonly timer: ReturnType<typeof setTimeout>; readonly isRare: boolean } | null = null
  /** Lists that are being deleted from this browser. They are hidden while the other tabs take over. */
  readonly #forgetting = new Map<string, { readonly fromServer: boolean }>()

  /** `beforeListCloses` is the last chance to submit edits to the open list. */
  constructor(browser: Browser, load: () => Promise<Lists>, beforeListCloses: () => void = () => {}) {
    this.#beforeListCloses = beforeListCloses
    this.#browser = browser
    this.#load = load
    this.#frontUpdates = new FrontUpdates(browser, () => this.#showFront())
    addEventListener('hashchange', () => this.#run(this.#openFromUrl()))
    document.addEventListener('click', (event) => {
      if (this.#import.needsPage || this.#leaveGuard.isOn) this.#goHomeInPlace(event)
    })
    addEventListener('popstate', () => this.#renderScheduler.requestRender())
    // Added before the list's own `pagehide` listener, so that these run before the list closes.
    addEventListener('pagehide', () => void this.#recordWriter?.write())
    addEventListener('pagehide', () => void this.#list?.push.flush())
    document.addEventListener('visibilitychange', () => document.hidden && void this.#list?.push.flush())
    document.addEventListener('visibilitychange', () => this.#recordWriter?.handleVisibilityChange())
    // Other tabs and other people may have changed the lists of the front page.
    const refreshFront = (): unknown => this.#isFrontVisible && this.#run(this.#showCurrentFront())
    document.addEventListener('visibilitychange', refreshFront)
    addEventListener('online', refreshFront)
    // Another tab may have opened the link that replaces this one.
    document.addEventListener('visibilitychange', () => this.open?.client.link.refresh())
    void browser.newerBuild.ready.then(() => this.#renderScheduler.requestRender())
    this.#schedulePoll()
    this.#run(this.#resuming === null ? this.#openFromUrl() : this.#resume())
    this.#run(this.#checkForMove())
  }

  /** Opens the list in a new history entry, so that Back leads to the front page. */
  async #resume(): Promise<void> {
    const room = this.#resuming
    const lists = await this.#browser.registry.lists().finally(() => (this.#resuming = null))
    const last = lists.find((list) => list.room === room)
    if (last !== undefined && location.hash === '') history.pushState(null, '', linkTo(last.secret))
    await this.#openFromUrl()
  }

  /** Follows a link to the front page without loading the page anew. */
  #goHomeInPlace(event: MouseEvent): void {
    const isHomeLink = event.target instanceof Element && event.target.closest('a[href="./"]') !== null
    if (!isHomeLink || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return
    event.preventDefault()
    history.pushState(null, '', location.pathname)
    this.#run(this.#openFromUrl())
  }

  async #checkForMove(): Promise<void> {
    this.#movedTo = await newAddress()
    if (this.#movedTo !== null && this.#secret === null) await this.#showFront()
  }

  #schedulePoll(): void {
    const isRare = this.#mayPollRarely
    const poll = (): void => {
      if (this.#list?.needsPolling === true) this.#renderScheduler.requestRender()
      this.#schedulePoll()
    }
    clearTimeout(this.#nextPoll?.timer)
    this.#nextPoll = { timer: setTimeout(poll, isRare ? IDLE_POLL_MS : POLL_MS), isRare }
  }

  get #mayPollRarely(): boolean {
    return this.#list === null || this.#list.isIdle
  }

  get #isFrontVisible(): boolean {
    return document.visibilityState === 'visible' && this.#secret === null
  }

  get screen(): Screen | null {
    return this.#screen
  }

  get open(): OpenList | null {
    return this.#list?.open ?? null
  }

  /** Dispatches a user action. With `link`, the action is dropped unless that list is still the open one. */
  action(action: Action, link?: string): void {
    if (this.freeze.reopening !== null) return void this.freeze.reopening.then(() => this.action(action, link))
    const list = this.#list
    if (link !== undefined && (list === null || linkTo(list.open.secret) !== link)) return
    // Caret moves are visible only in other tabs, so they need no render here.
    const isSeen = action.do !== 'caret'
    if (isSeen) this.#renderScheduler.skipPause()
    if (isPageAction(action)) this.#dispatchPageAction(action)
    else if (list !== null) this.#dispatchListAction?.(list, action)
    if (isSeen) this.#renderScheduler.requestRender()
  }

  #dispatchPageAction(action: PageAction): void {
    switch (action.do) {
      case 'create':
        if (isLinkAsName(action.name, location)) return this.#openLink(action.name, false)
        return this.#run(this.#create(action.name, action.practice === true))
      case 'create-all':
        return this.#run(this.#createAll(action.lists))
      case 'add-links':
        return this.#run(this.#addLinks(action.found))
      case 'duplicate':
        return this.#run(this.#duplicate(action.nameOf, action.toRename))
      case 'open':
        return this.#openLink(action.link, action.toRename === true)
      case 'forget':
        return this.#run(this.#forget(action.list, action.fromServer === true))
      case 'panel':
        return this.#setPanel(!action.open ? 'list' : action.whole === true ? 'lab' : 'cluster')
      case 'reload':
        return location.reload()
      case 'sign-in':
        return goToSignIn(action.inNewTab)
      case 'fresh-copy':
        return this.#run(this.#freshCopy())
      case 'set-name':
        return this.#run(this.#setName(action.name))
      default:
        return action satisfies never
    }
  }

  /**
   * Runs an async action. If the browser's database fails or the code cannot be loaded, the front page shows the
   * problem.
   */
  #run(task: Promise<void>): void {
    task.catch((error: unknown) => {
      reportError(error)
      if (this.#list === null) this.#secret = null
      // The front page may still be reading its lists, and then draws this problem with them.
      this.#problem = problemOf(error)
      this.#front = { ...this.#front, lists: this.#front.lists ?? [], problem: this.#problem }
      this.#renderScheduler.requestRender()
    })
  }

  #lists(): Promise<Lists> {
    return this.#load().catch((cause: unknown) => {
      throw new NotLoaded('The code for lists could not be loaded.', { cause })
    })
  }

  async #setName(name: string): Promise<void> {
    this.#nameChannel.post(name)
    if (this.#list !== null) return this.#list.setName(name)
    await this.#browser.registry.setPersonName(name)
    await this.#showFront()
  }

  /** Opens the screen that the URL names. */
  async #openFromUrl(): Promise<void> {
    if (this.freeze.reopening !== null) await this.freeze.reopening
    if (practiceScreen() !== null) {
      this.#problem = null
      return this.#navigateTo(null)
    }
    const read = readAddress(location)
    if (!isLink(read)) {
      this.#problem = read?.problem ?? null
      return this.#navigateTo(null)
    }
    const { link } = read
    // Strip extra characters from the share link in the address bar. They do not change its target.
    if (location.hash !== cleanFragment(link)) history.replaceState(history.state, '', cleanFragment(link))
    if (link.secret === this.#secret) return this.#renderScheduler.requestRender()
    await this.#navigateTo(link)
  }

  /** `from`: the list that this one continues. */
  async #navigateTo(link: ShareLink | null, from?: PreviousList): Promise<void> {
    const navigation = ++this.#navigations
    const isOvertaken = (): boolean => navigation !== this.#navigations || this.#secret !== (link?.secret ?? null)
    this.#closeList()
    this.#added = null
    this.#import.dismiss()
    this.#secret = link?.secret ?? null
    if (this.#toRename !== this.#secret) this.#toRename = null
    await Promise.all([this.#closed, this.#frontUpdates.stop()])
    if (isOvertaken()) return
    if (link === null) return this.#showCurrentFront()
    const { openList, actionOfList, shareOpenLock } = await this.#lists()
    if (isOvertaken()) return
    this.#dispatchListAction = actionOfList
    const openLock = await shareOpenLock(this.#browser, link.secret)
    if (isOvertaken()) return openLock?.release()
    const list = await openList(this.#browser, link.secret, this.#emit).catch((error: unknown) => {
      openLock?.release()
      throw error
    })
    if (isOvertaken()) {
      list.open.leave()
      return openLock?.release()
    }
    this.#openLock = openLock
    if (from !== undefined) list.replacement.inherit(from, 'own')
    list.isDuplicateOfKept = link.secret === this.#duplicateOfKept
    this.#duplicateOfKept = null
    this.#list = list
    this.#recordWriter = new ListRecordWriter(list.browser, list)
    this.#renderScheduler.render()
  }

  /**
   * Goes to the link that continues the open list. The old link leaves the history, so that Back does not return to it.
   */
  #follow(list: ListState, secret: string): void {
    const link: ShareLink = { secret, page: 'list' }
    replaceFragment(cleanFragment(link))
    this.#run(this.#navigateTo(link, list.replacement.handOver()))
  }

  /** The screen stays as it is until the list is open again, so that drafts, focus and scroll position survive. */
  #suspendList(): (() => Promise<void>) | null {
    const before = this.#list
    if (before?.suspend() !== true) return null
    this.#recordWriter?.cancel()
    this.#recordWriter = null
    return async () => {
      const list = await before.reopen(this.#emit).catch((error: unknown) => {
        // The list has left, so its screen must take no more edits.
        location.reload()
        throw error
      })
      if (this.#list !== before) {
        list.push.close()
        return list.open.leave()
      }
      this.#list = list
      this.#recordWriter = new ListRecordWriter(list.browser, list)
      this.#renderScheduler.requestRender()
    }
  }

  #closeList(): void {
    const [list, recordWriter, openLock] = [this.#list, this.#recordWriter, this.#openLock]
    if (list === null) return
    this.#beforeListCloses()
    this.#detachList()
    this.#closed = closeList(list, recordWriter)
      .catch(reportError)
      .finally(() => openLock?.release())
  }

  /** Removes the list's screen at once, so that the user cannot type into a list that no longer accepts edits. */
  #detachList(): void {
    this.#list = null
    this.#recordWriter = null
    this.#openLock = null
    this.#screen = null
    this.#openedPanel = false
  }

  /**
   * Runs inside a node's step, so an exception from a script's listener is reported and not propagated. A field, because
   * a closure in `#suspendList` would retain the suspended list.
   */
  readonly #emit = (event: FlotillaEvent): void => {
    for (const listener of this.listeners) {
      try {
        listener(event)
      } catch (error) {
        reportError(error)
      }
    }
    this.#renderScheduler.requestRender()
  }

  async #showFront(): Promise<void> {
    await this.#readFront()
  }

  async #readFront(): Promise<readonly StoredSummary[]> {
    const withFindings = this.#frontUpdates.snapshot()
    const me = personOf(await this.#browser.registry.person())
    const lists = (await summaries(this.#browser, me)).filter(({ record }) => !this.#forgetting.has(record.room))
    const copyOf = (list: string): Promise<ListCopy | null> =>
      this.#frontUpdates.copyOf(list, async () => (await this.#lists()).storedCopy(this.#browser, list))
    const isDeleting = [...this.#forgetting.values()].some(({ fromServer }) => fromServer)
    this.#front = {
      ...EMPTY_FRONT,
      me,
      lists: lists.map(withFindings),
      added: this.#added,
      problem: this.#problem,
      isDeleting,
      movedTo: this.#movedTo,
      copyOf,
      isOpenElsewhere: (list) => this.#isOpenElsewhere(list),
      confirmCopies: () => this.#confirmCopies(),
    }
    this.#renderScheduler.requestRender()
    return lists
  }

  /** Shows the stored lists, and then brings them up to date. If that fails, they stay. */
  #showCurrentFront(): Promise<void> {
    const read = async (): Promise<readonly StoredSummary[]> => {
      const lists = await this.#readFront()
      // Forgetting opens a list, and a page runs one list at a time.
      return this.#secret === null && practiceScreen() === null && this.#forgetting.size === 0 ? lists : []
    }
    return this.#frontUpdates.start(read, this.#isMoving)
  }

  /** The earlier findings are withdrawn at once, so that the caller never shows them as confirmed. */
  #confirmCopies(): () => void {
    const lists = this.#front.lists?.map((list) => (list.sync ? { ...list, sync: 'checking' as const } : list))
    this.#front = { ...this.#front, lists: lists ?? null }
    this.#renderScheduler.render()
    this.#isMoving = true
    this.#run(this.#showCurrentFront())
    return () => (this.#isMoving = false)
  }

  async #addLinks(found: FoundLinks): Promise<void> {
    const isStored = await this.#runImport(found.links, async ({ addLinks }, onStored) => {
      await addLinks(this.#browser, found.links, onStored)
      return null
    })
    // A link is not a copy yet, so `added` says what has arrived.
    if (isStored) this.#import.dismiss()
    this.#added = isStored ? found : null
    await this.#showCurrentFront()
  }

  async #create(name: string, isPractice: boolean): Promise<void> {
    // The button stays on the screen while the list is stored, and then until it has opened.
    const isOpening = this.#secret !== null && this.#list === null
    if (this.#isCreating || isOpening) return
    this.#isCreating = true
    const created = await this.#lists()
      .then(({ createList }) => createList(this.#browser, name, isPractice))
      .finally(() => (this.#isCreating = false))
    this.#problem = creationProblem(created)
    if (!created.ok && practiceScreen() !== null) history.replaceState(null, '', location.pathname)
    if (!created.ok) return this.#showFront()
    location.hash = created.value
    // Another click could come before the `hashchange` event.
    await this.#openFromUrl()
  }

  async #createAll(lists: readonly ListCopy[]): Promise<void> {
    await this.#runImport(lists, async ({ createList }, onStored) => {
      // Create in reverse, because the front page shows the newest list first.
      for (const [at, { name, items }] of [...lists.entries()].toReversed()) {
        const created = await createList(this.#browser, name, false, items)
        if (!created.ok) return creationProblem(created)
        onStored(at)
      }
      return null
    })
    await this.#showCurrentFront()
  }

  /** Does not read the front page, which takes longer with every list. Resolves to true if all lists were stored. */
  async #runImport(
    lists: readonly { readonly name: string }[],
    store: (api: Lists, onStored: (at: number) => void) => Promise<FrontProblem | null>,
  ): Promise<boolean> {
    this.#problem = this.#browser.locks === null ? guestProblem() : null
    if (this.#problem !== null) return false
    this.#added = null
    this.#front = { ...this.#front, problem: null, added: null }
    const names = lists.map(({ name }) => name)
    return this.#import.run(names, async (onStored) => {
      try {
        return await store(await this.#lists(), onStored)
      } catch (error) {
        reportError(error)
        return problemOf(error)
      }
    })
  }

  async #duplicate(nameOf: DuplicateNamer, toRename: boolean): Promise<void> {
    const list = this.#list
    // Storing a long list takes a moment, in which the user may ask again.
    if (list === null || this.#isDuplicating) return
    this.#isDuplicating = true
    try {
      const secret = await (await this.#lists()).duplicateList(list.browser, list.edits, nameOf)
      if (list.open.onServer.memory.isKept === true) this.#duplicateOfKept = secret
      if (secret !== null && list === this.#list) this.#openLink(linkTo(secret), toRename)
      else if (this.#secret === null) await this.#showFront()
      else this.#renderScheduler.requestRender()
    } finally {
      this.#isDuplicating = false
    }
  }

  #openLink(text: string, toRename: boolean): void {
    const found = this.#front.linksIn(text)
    if (this.#secret === null && found.links.length + found.damaged.length > 1) return this.#run(this.#addLinks(found))
    this.#added = null
    const read = readLink(text, location)
    this.#problem = isLink(read) ? null : read.problem
    this.#toRename = isLink(read) && toRename ? read.link.secret : null
    if (isLink(read)) location.hash = read.link.secret
    else this.#run(this.#showFront())
  }

  async #isOpenElsewhere(room: string): Promise<boolean> {
    const { isOpenElsewhere } = await this.#lists()
    const open = this.open?.room === room ? this.open : null
    return isOpenElsewhere(this.#browser, room, open && (() => open.client.status.hosted))
  }

  async #forget(id: string | null, fromServer: boolean): Promise<void> {
    const room = id ?? this.#list?.open.room ?? null
    if (room === null) return
    await Promise.all([this.#closed, this.#frontUpdates.stop()])
    const [list, recordWriter] = this.open?.room === room ? [this.#list, this.#recordWriter] : [null, null]
    if (list !== null) {
      recordWriter?.cancel()
      this.#openLock?.release()
      this.#detachList()
      this.#secret = null
      history.replaceState(null, '', location.pathname)
    }
    this.#problem = null
    this.#added = null
    this.#import.dismiss()
    this.#forgetting.set(room, { fromServer })
    try {
      await this.#showFront()
      const close = async (): Promise<void> => (list === null ? undefined : closeList(list, recordWriter))
      this.#problem = await (await this.#lists()).forget(this.#browser, room, { list, recordWriter, fromServer, close })
    } finally {
      this.#forgetting.delete(room)
    }
    await this.#showCurrentFront()
  }

  async #freshCopy(): Promise<void> {
    const list = this.#list
    const { retireStored } = await this.#lists()
    if (list !== this.#list) return
    if (this.#list !== null) await retireStored(this.#browser, this.#list.open)
    location.reload()
  }

  /** Opening the panel adds a history entry. Closing it goes back, if we added one. */
  #setPanel(page: LinkPage): void {
    const before = parseFragment(location.hash)?.page ?? 'list'
    if (page === before || this.#secret === null) return
    if (page === 'list' && this.#openedPanel) return history.back()
    const address = formatLink({ secret: this.#secret, page }).slice(1)
    if (before === 'list') history.pushState(null, '', address)
    else history.replaceState(null, '', address)
    if (before === 'list' || page === 'list') this.#openedPanel = page !== 'list'
  }

  #publish(): void {
    const list = this.#list
    if (this.#nextPoll?.isRare === true && !this.#mayPollRarely) this.#schedulePoll()
    if (list === null) {
      if (this.#secret !== null || this.#resuming !== null) return
      this.#screen = practiceScreen() ?? { ...this.#front, importProgress: this.#import.show() }
      this.#leaveGuard.isOn =
        this.#front.lists?.some(({ isUploadDue, sync }) => isUploadDue && sync === 'checking') === true
      return
    }
    if (list.isSuspended) return
    const { next } = list.replacement
    if (next !== null) return this.#follow(list, next)
    if (list.replacement.update()) {
      // The list page reads its settings and drafts when it is created, so it is removed until the next render.
      this.#screen = null
      return this.#renderScheduler.requestRender()
    }
    const page = parseFragment(currentAddress().hash)?.page ?? 'list'
    const shown = { panel: page !== 'list', whole: page === 'lab', toRename: this.#toRename !== null }
    const isOpenElsewhere = (): Promise<boolean> => this.#isOpenElsewhere(list.open.room)
    const view = list.view(shown.panel)
    this.#leaveGuard.isOn = list.replacement.needsPage(view)
    this.#screen = { at: 'list', link: linkTo(list.open.secret), ...shown, isOpenElsewhere, view }
    this.#recordWriter?.schedule()
  }
}

async function closeList(list: ListState, recordWriter: ListRecordWriter | null): Promise<void> {
  await list.drain()
  await list.push.flush()
  await list.whenSaved()
  list.push.close()
  const written = recordWriter?.write()
  list.open.leave()
  await written
}

function practiceScreen(): PracticeScreen | null {
  const scenario = scenarioIn(location.hash)
  return scenario === null ? null : { at: 'practice', scenario }
}

// Practice URLs are `#practice` and `#practice/<scenario>[/<step>]`. They cannot clash with a share link, because
// secrets are longer.

/** The scenario name and step in a URL fragment, possibly empty. Null if the fragment is not a practice URL. */
function scenarioIn(fragment: string): string | null {
  return /^#practice(?:\/(.*))?$/.exec(fragment)?.[1] ?? (fragment === '#practice' ? '' : null)
}
