/** The state of the running page as a rune: the screen that the address names, updated at most once an animation frame. */
import { formatLink, parseFragment, type ShareLink, type LinkPage } from '../../shared/wire/share-link.ts'
import type { Browser } from '../tab/browser.ts'
import type { FlotillaEvent, Listeners } from '../tab/console.ts'
import type { OpenList } from '../tab/open-list.ts'
import { forgetKey } from '../storage/web-storage.ts'
import type { FrontProblem, FrontScreen, ListCopy, PracticeScreen, Screen, Action } from '../view.ts'
import { EMPTY_FRONT, linkTo, personOf, summaries, whyNotFounded } from './front-page.ts'
import { ListMemory } from './list-metadata.ts'
import type { ListState } from './list-state.ts'
import type { Lists } from './list-api.ts'
import { RenderScheduler, documentFrames } from './render-scheduler.ts'
import { isOfPage, type PageAction } from './page-actions.ts'
import { cleanFragment, isLink, isLinkAsName, readAddress, readLink } from '../../shared/wire/share-link-parser.ts'

const RESTLESS_MS = 250
/** While no list is open, or the cluster rests. */
const REST_MS = 1_000

class NotLoaded extends Error {}

export class Page {
  readonly #browser: Browser
  readonly #load: () => Promise<Lists>
  readonly #beforeListCloses: () => void
  readonly listeners: Listeners = new Set()
  /** Null until it is known what the link of a list leads to. */
  #screen = $state.raw<Screen | null>(practiceScreen() ?? (isLink(readAddress(location)) ? null : EMPTY_FRONT))
  #front: FrontScreen = EMPTY_FRONT
  #list: ListState | null = null
  #actionOfList: Lists['actionOfList'] | null = null
  /** The secret of the list that is open or being opened. */
  #secret: string | null = null
  /** Counts changes of the address. An opening that a later one has overtaken is closed again. */
  #navigations = 0
  /** Resolves once the lists that were open before have closed. */
  #closed: Promise<unknown> = Promise.resolve()
  #problem: FrontProblem | null = null
  readonly #pacer = new RenderScheduler(
    documentFrames,
    () => this.#publish(),
    () => this.#list?.work ?? null,
  )
  #memory: ListMemory | null = null
  #openedPanel = false
  /** The secret of the list that the user opened to rename it. */
  #toRename: string | null = null
  /** Looks at a list again that changes with time. */
  #nextLook: { readonly timer: ReturnType<typeof setTimeout>; readonly isRare: boolean } | null = null
  /** Lists that are being deleted from this browser. They are hidden while the other tabs take over. */
  readonly #forgetting = new Set<string>()

  /** `beforeListCloses`: the last chance to submit edits to the open list. */
  constructor(browser: Browser, load: () => Promise<Lists>, beforeListCloses: () => void = () => {}) {
    this.#beforeListCloses = beforeListCloses
    this.#browser = browser
    this.#load = load
    addEventListener('hashchange', () => this.#run(this.#follow()))
    addEventListener('popstate', () => this.#pacer.drawSoon())
    // Before the list closes, which hears of it later.
    addEventListener('pagehide', () => void this.#memory?.write())
    // Other tabs may have changed the lists of the front page.
    document.addEventListener('visibilitychange', () => this.#isFrontSeen && this.#run(this.#showFront()))
    void browser.newerBuild.ready.then(() => this.#pacer.drawSoon())
    this.#lookAgain()
    this.#run(this.#follow())
  }

  #lookAgain(): void {
    const isRare = this.#mayLookRarely
    const look = (): void => {
      if (this.#list?.isRestless === true) this.#pacer.drawSoon()
      this.#lookAgain()
    }
    clearTimeout(this.#nextLook?.timer)
    this.#nextLook = { timer: setTimeout(look, isRare ? REST_MS : RESTLESS_MS), isRare }
  }

  get #mayLookRarely(): boolean {
    return this.#list === null || this.#list.isResting
  }

  get #isFrontSeen(): boolean {
    return document.visibilityState === 'visible' && this.#secret === null
  }

  get screen(): Screen | null {
    return this.#screen
  }

  get open(): OpenList | null {
    return this.#list?.open ?? null
  }

  /** `link`: of the list on whose page the user acted. The action reaches that list or none. */
  action(action: Action, link?: string): void {
    const list = this.#list
    if (link !== undefined && (list === null || linkTo(list.open.secret) !== link)) return
    // Only others see the caret, so nothing is drawn here.
    const isSeen = action.do !== 'caret'
    if (isSeen) this.#pacer.hurry()
    if (isOfPage(action)) this.#actionOfPage(action)
    else if (list !== null) this.#actionOfList?.(list, action)
    if (isSeen) this.#pacer.drawSoon()
  }

  #actionOfPage(action: PageAction): void {
    switch (action.do) {
      case 'create':
        if (isLinkAsName(action.name, location)) return this.#openLink(action.name, false)
        return this.#run(this.#create(action.name, action.practice === true))
      case 'create-all':
        return this.#run(this.#createAll(action.lists))
      case 'open':
        return this.#openLink(action.link, action.toRename === true)
      case 'forget':
        return this.#run(this.#forget(action.list))
      case 'panel':
        return this.#setPanel(!action.open ? 'list' : action.whole === true ? 'lab' : 'cluster')
      case 'reload':
        return location.reload()
      case 'fresh-copy':
        return this.#run(this.#freshCopy())
      case 'call-me':
        return this.#run(this.#callMe(action.name))
      default:
        return action satisfies never
    }
  }

  /** If the browser's database does not answer, or the code cannot be loaded, nothing can be opened, and the page says so. */
  #run(wished: Promise<void>): void {
    wished.catch((error: unknown) => {
      reportError(error)
      if (this.#list === null) this.#secret = null
      // The front page may still be reading its lists, and then draws this problem with them.
      this.#problem = error instanceof NotLoaded ? 'not-loaded' : 'no-storage'
      this.#front = { ...this.#front, lists: this.#front.lists ?? [], problem: this.#problem }
      this.#pacer.drawSoon()
    })
  }

  #lists(): Promise<Lists> {
    return this.#load().catch((cause: unknown) => {
      throw new NotLoaded('The code for lists could not be loaded.', { cause })
    })
  }

  async #callMe(name: string): Promise<void> {
    if (this.#list !== null) return this.#list.callMe(name)
    await this.#browser.registry.setPersonName(name)
    await this.#showFront()
  }

  /** Opens what the address names. */
  async #follow(): Promise<void> {
    if (practiceScreen() !== null) {
      this.#problem = null
      return this.#leaveFor(null)
    }
    const read = readAddress(location)
    if (!isLink(read)) {
      this.#problem = read?.problem ?? null
      return this.#leaveFor(null)
    }
    const { link } = read
    // Removes additions to the link. They do not lead to another page.
    if (location.hash !== cleanFragment(link)) history.replaceState(history.state, '', cleanFragment(link))
    if (link.secret === this.#secret) return this.#pacer.drawSoon()
    await this.#leaveFor(link)
  }

  async #leaveFor(link: ShareLink | null): Promise<void> {
    const navigation = ++this.#navigations
    const isOvertaken = (): boolean => navigation !== this.#navigations || this.#secret !== (link?.secret ?? null)
    this.#closeList()
    this.#secret = link?.secret ?? null
    if (this.#toRename !== this.#secret) this.#toRename = null
    await this.#closed
    if (isOvertaken()) return
    if (link === null) return this.#showFront()
    const { openList, actionOfList } = await this.#lists()
    if (isOvertaken()) return
    this.#actionOfList = actionOfList
    const list = await openList(this.#browser, link.secret, (event) => {
      this.#tell(event)
      this.#pacer.drawSoon()
    })
    if (isOvertaken()) return list.open.leave()
    this.#list = list
    this.#memory = new ListMemory(this.#browser, () => list.record())
    this.#pacer.draw()
  }

  #closeList(): void {
    const [list, memory] = [this.#list, this.#memory]
    if (list === null) return
    this.#beforeListCloses()
    this.#detachList()
    const close = async (): Promise<void> => {
      await list.drain()
      const written = memory?.write()
      list.open.leave()
      await written
    }
    this.#closed = close().catch(reportError)
  }

  /** The list's page goes at once, so that nobody types into a list that no longer takes edits. */
  #detachList(): void {
    this.#list = null
    this.#memory = null
    this.#screen = null
    this.#openedPanel = false
  }

  /** Called within a turn of a node. Errors of a script's listener must not stop the node. */
  #tell(event: FlotillaEvent): void {
    for (const listener of this.listeners) {
      try {
        listener(event)
      } catch (error) {
        reportError(error)
      }
    }
  }

  async #showFront(): Promise<void> {
    const me = personOf(await this.#browser.registry.person())
    const lists = await summaries(this.#browser, me)
    const copyOf = async (list: string): Promise<ListCopy | null> => (await this.#lists()).storedCopy(this.#browser, list)
    this.#front = { at: 'front', me, lists: lists.filter(({ id }) => !this.#forgetting.has(id)), problem: this.#problem, copyOf }
    this.#pacer.drawSoon()
  }

  async #create(name: string, isPractice: boolean): Promise<void> {
    const { createList } = await this.#lists()
    const founded = await createList(this.#browser, name, isPractice)
    this.#problem = whyNotFounded(founded)
    if (!founded.ok && practiceScreen() !== null) history.replaceState(null, '', location.pathname)
    if (!founded.ok) return this.#showFront()
    location.hash = founded.value
  }

  async #createAll(lists: readonly ListCopy[]): Promise<void> {
    const { createList } = await this.#lists()
    // The front page begins with the newest one.
    for (const { name, items } of lists.toReversed()) {
      const founded = await createList(this.#browser, name, false, items)
      this.#problem = whyNotFounded(founded)
      await this.#showFront()
      if (!founded.ok) return
    }
  }

  #openLink(text: string, toRename: boolean): void {
    const read = readLink(text, location)
    this.#problem = isLink(read) ? null : read.problem
    this.#toRename = isLink(read) && toRename ? read.link.secret : null
    if (isLink(read)) location.hash = read.link.secret
    else this.#run(this.#showFront())
  }

  async #forget(list: string | null): Promise<void> {
    const room = list ?? this.#list?.open.room ?? null
    if (room === null) return
    await this.#closed
    const record = (await this.#browser.registry.lists()).find((known) => known.room === room)
    const open = this.#list?.open.room === room ? this.#list.open : null
    if (open !== null) {
      this.#memory?.end()
      this.#detachList()
      this.#secret = null
      history.replaceState(null, '', location.pathname)
    }
    this.#forgetting.add(room)
    await this.#showFront()
    const { forgetList, leaveClosedList, leaveList } = await this.#lists()
    try {
      if (record?.onlyHere === true) open?.leave()
      else if (open !== null) await leaveList(this.#browser, open)
      else if (record !== undefined) await leaveClosedList(this.#browser, record)
      await forgetList(this.#browser, room)
    } finally {
      this.#forgetting.delete(room)
    }
    forgetKey(room)
    await this.#showFront()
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
    if (this.#nextLook?.isRare === true && !this.#mayLookRarely) this.#lookAgain()
    if (list === null) {
      if (this.#secret === null) this.#screen = practiceScreen() ?? this.#front
      return
    }
    const page = parseFragment(location.hash)?.page ?? 'list'
    const shown = { panel: page !== 'list', whole: page === 'lab', toRename: this.#toRename !== null }
    this.#screen = { at: 'list', link: linkTo(list.open.secret), ...shown, view: list.view(shown.panel) }
    this.#memory?.soon()
  }
}

function practiceScreen(): PracticeScreen | null {
  const scenario = scenarioIn(location.hash)
  return scenario === null ? null : { at: 'practice', scenario }
}

// `#practice` and `#practice/<scenario>`. No list can have such an address, because secrets are longer.

/** The scenario in the fragment of an address, perhaps an empty string. Null if the address does not lead to practice. */
function scenarioIn(fragment: string): string | null {
  return /^#practice(?:\/([\w-]*))?$/.exec(fragment)?.[1] ?? (fragment === '#practice' ? '' : null)
}
