/** Opens the list that the URL names, closes the previous one, and changes the URL. A page runs one list at a time. */
import type { HeldLock } from '../../shared/supervisor/ports.ts'
import { formatLink, parseFragment, type ShareLink, type LinkPage } from '../../shared/wire/share-link.ts'
import { cleanFragment, isLink, readAddress, readLink } from '../../shared/wire/share-link-parser.ts'
import type { FlotillaEvent } from '../tab/console.ts'
import { isAppStart, lastShown } from '../tab/installed-app.ts'
import { replaceFragment } from '../tab/print-address.ts'
import type { Action, PracticeScreen } from '../view.ts'
import { EMPTY_FRONT, linkTo } from './front-page.ts'
import type { FrontState } from './front-state.ts'
import type { Lists } from './list-api.ts'
import { ListRecordWriter } from './list-metadata.ts'
import type { ListState } from './list-state.ts'
import type { PageContext } from './page-context.ts'
import type { PageAction } from './page-actions.ts'
import { PageFreeze } from './page-freeze.ts'
import type { PreviousList } from './replacement.ts'

interface RouterOptions {
  /** Gets the events of every list. Passed on unwrapped: a closure in `#suspendList` would retain the suspended list. */
  readonly emit: (event: FlotillaEvent) => void
  /** The last chance to submit edits to the open list. */
  readonly beforeListCloses: () => void
  readonly onListClosed: () => void
}

export class Router {
  readonly freeze = new PageFreeze(() => this.#suspendList())
  /** The secret of a kept list's duplicate, until it has opened. */
  duplicateOfKept: string | null = null
  readonly #page: PageContext
  readonly #front: FrontState
  readonly #options: RouterOptions
  /** The room of the list with which the installed app starts, until the registry has been read. */
  #resuming = isAppStart() ? lastShown() : null
  #secret: string | null = null
  #list: ListState | null = null
  #recordWriter: ListRecordWriter | null = null
  /** Keeps other tabs from deleting the open list, also while this page is frozen. */
  #openLock: HeldLock | null = null
  #dispatchListAction: Lists['actionOfList'] | null = null
  /** Counts URL changes, so that a list whose opening was overtaken by a later navigation is closed again. */
  #navigations = 0
  /** Resolves once the lists that were open before have closed. */
  #closed: Promise<unknown> = Promise.resolve()
  #openedPanel = false
  /** The secret of the list that the user opened to rename it. */
  #toRename: string | null = null

  constructor(page: PageContext, front: FrontState, options: RouterOptions) {
    this.#page = page
    this.#front = front
    this.#options = options
  }

  /** The secret of the list that is open or being opened. */
  get secret(): string | null {
    return this.#secret
  }

  get list(): ListState | null {
    return this.#list
  }

  get recordWriter(): ListRecordWriter | null {
    return this.#recordWriter
  }

  /** True while the installed app looks up the list with which it starts. */
  get isResuming(): boolean {
    return this.#resuming !== null
  }

  get isToRename(): boolean {
    return this.#toRename !== null
  }

  start(): Promise<void> {
    return this.#resuming === null ? this.openFromUrl() : this.#resume()
  }

  /** Gives an action to the open list, if there is one. */
  dispatch(action: Exclude<Action, PageAction>): void {
    if (this.#list !== null) this.#dispatchListAction?.(this.#list, action)
  }

  /** Gives up the list that is being opened, so that the front page appears. */
  cancelOpening(): void {
    if (this.#list === null) this.#secret = null
  }

  /** Opens the link in `text`. On the front page, several links are added instead. */
  openLink(text: string, toRename: boolean): void {
    const found = EMPTY_FRONT.linksIn(text)
    if (this.#secret === null && found.links.length + found.damaged.length > 1) {
      return this.#page.run(this.#front.addLinks(found))
    }
    const read = readLink(text, location)
    this.#front.setProblem(isLink(read) ? null : read.problem)
    this.#toRename = isLink(read) && toRename ? read.link.secret : null
    if (isLink(read)) location.hash = read.link.secret
    else this.#page.run(this.#front.show())
  }

  /** Opening the panel adds a history entry. Closing it goes back, if we added one. */
  setPanel(page: LinkPage): void {
    const before = parseFragment(location.hash)?.page ?? 'list'
    if (page === before || this.#secret === null) return
    if (page === 'list' && this.#openedPanel) return history.back()
    const address = formatLink({ secret: this.#secret, page }).slice(1)
    if (before === 'list') history.pushState(null, '', address)
    else history.replaceState(null, '', address)
    if (before === 'list' || page === 'list') this.#openedPanel = page !== 'list'
  }

  /** Deletes a list from this browser. If it is the open one, the front page replaces it. */
  async forget(room: string, fromServer: boolean): Promise<void> {
    await Promise.all([this.#closed, this.#front.stopUpdates()])
    const [list, recordWriter] = this.#list?.open.room === room ? [this.#list, this.#recordWriter] : [null, null]
    if (list !== null) {
      recordWriter?.cancel()
      this.#openLock?.release()
      this.#detachList()
      this.#secret = null
      history.replaceState(null, '', location.pathname)
    }
    const close = async (): Promise<void> => (list === null ? undefined : closeList(list, recordWriter))
    await this.#front.whileForgetting(room, fromServer, async () =>
      (await this.#page.lists()).forget(this.#page.browser, room, { list, recordWriter, fromServer, close }),
    )
  }

  /** Opens the list in a new history entry, so that Back leads to the front page. */
  async #resume(): Promise<void> {
    const room = this.#resuming
    const lists = await this.#page.browser.registry.lists().finally(() => (this.#resuming = null))
    const last = lists.find((list) => list.room === room)
    if (last !== undefined && location.hash === '') history.pushState(null, '', linkTo(last.secret))
    await this.openFromUrl()
  }

  /** Follows a link to the front page without loading the page anew. */
  goHomeInPlace(event: MouseEvent): void {
    const isHomeLink = event.target instanceof Element && event.target.closest('a[href="./"]') !== null
    if (!isHomeLink || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return
    event.preventDefault()
    history.pushState(null, '', location.pathname)
    this.#page.run(this.openFromUrl())
  }

  /** Opens the screen that the URL names. */
  async openFromUrl(): Promise<void> {
    if (this.freeze.reopening !== null) await this.freeze.reopening
    if (practiceScreen() !== null) {
      this.#front.problem = null
      return this.#navigateTo(null)
    }
    const read = readAddress(location)
    if (!isLink(read)) {
      this.#front.problem = read?.problem ?? null
      return this.#navigateTo(null)
    }
    const { link } = read
    // Strip extra characters from the share link in the address bar. They do not change its target.
    if (location.hash !== cleanFragment(link)) history.replaceState(history.state, '', cleanFragment(link))
    if (link.secret === this.#secret) return this.#page.requestRender()
    await this.#navigateTo(link)
  }

  /** `from`: the list that this one continues. */
  async #navigateTo(link: ShareLink | null, from?: PreviousList): Promise<void> {
    const navigation = ++this.#navigations
    const isOvertaken = (): boolean => navigation !== this.#navigations || this.#secret !== (link?.secret ?? null)
    this.#closeList()
    this.#front.dismissImports()
    this.#secret = link?.secret ?? null
    if (this.#toRename !== this.#secret) this.#toRename = null
    await Promise.all([this.#closed, this.#front.stopUpdates()])
    if (isOvertaken()) return
    if (link === null) return this.#front.showCurrent()
    const { openList, actionOfList, shareOpenLock } = await this.#page.lists()
    if (isOvertaken()) return
    this.#dispatchListAction = actionOfList
    const openLock = await shareOpenLock(this.#page.browser, link.secret)
    if (isOvertaken()) return openLock?.release()
    const list = await openList(this.#page.browser, link.secret, this.#options.emit).catch((error: unknown) => {
      openLock?.release()
      throw error
    })
    if (isOvertaken()) {
      list.open.leave()
      return openLock?.release()
    }
    this.#openLock = openLock
    if (from !== undefined) list.replacement.inherit(from, 'own')
    list.isDuplicateOfKept = link.secret === this.duplicateOfKept
    this.duplicateOfKept = null
    this.#list = list
    this.#recordWriter = new ListRecordWriter(list.browser, list)
    this.#page.render()
  }

  /**
   * Goes to the link that continues the open list. The old link leaves the history, so that Back does not return to it.
   */
  follow(list: ListState, secret: string): void {
    const link: ShareLink = { secret, page: 'list' }
    replaceFragment(cleanFragment(link))
    this.#page.run(this.#navigateTo(link, list.replacement.handOver()))
  }

  /** The screen stays as it is until the list is open again, so that drafts, focus and scroll position survive. */
  #suspendList(): (() => Promise<void>) | null {
    const before = this.#list
    if (before?.suspend() !== true) return null
    this.#recordWriter?.cancel()
    this.#recordWriter = null
    return async () => {
      const list = await before.reopen(this.#options.emit).catch((error: unknown) => {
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
      this.#page.requestRender()
    }
  }

  #closeList(): void {
    const [list, recordWriter, openLock] = [this.#list, this.#recordWriter, this.#openLock]
    if (list === null) return
    this.#options.beforeListCloses()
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
    this.#options.onListClosed()
    this.#openedPanel = false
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

export function practiceScreen(): PracticeScreen | null {
  const scenario = scenarioIn(location.hash)
  return scenario === null ? null : { at: 'practice', scenario }
}

// Practice URLs are `#practice` and `#practice/<scenario>[/<step>]`. They cannot clash with a share link, because
// secrets are longer.

/** The scenario name and step in a URL fragment, possibly empty. Null if the fragment is not a practice URL. */
function scenarioIn(fragment: string): string | null {
  return /^#practice(?:\/(.*))?$/.exec(fragment)?.[1] ?? (fragment === '#practice' ? '' : null)
}
