/** Connects the router, the front page and the renderer, and gives them the browser's events and the user's actions. */
import { isLinkAsName } from '../../shared/wire/share-link-parser.ts'
import type { Browser } from '../tab/browser.ts'
import type { FlotillaEvent, Listeners } from '../tab/console.ts'
import { NameChannel } from '../tab/name-channel.ts'
import type { OpenList } from '../tab/open-list.ts'
import { goToSignIn } from '../tab/sign-in.ts'
import type { DuplicateNamer, Screen, Action } from '../view.ts'
import { linkTo, creationProblem } from './front-page.ts'
import { FrontState } from './front-state.ts'
import type { Lists } from './list-api.ts'
import { isPageAction, type PageAction } from './page-actions.ts'
import { NotLoaded, type PageContext } from './page-context.ts'
import type { PageFreeze } from './page-freeze.ts'
import { Renderer } from './renderer.svelte.ts'
import { practiceScreen, Router } from './router.ts'

export class Page {
  readonly listeners: Listeners = new Set()
  readonly #browser: Browser
  readonly #load: () => Promise<Lists>
  readonly #front: FrontState
  readonly #router: Router
  readonly #renderer: Renderer
  readonly #nameChannel = new NameChannel((name) => this.#router.list?.followName(name))
  #isCreating = false
  #isDuplicating = false

  /** `beforeListCloses` is the last chance to submit edits to the open list. */
  constructor(browser: Browser, load: () => Promise<Lists>, beforeListCloses: () => void = () => {}) {
    this.#browser = browser
    this.#load = load
    const context: PageContext = {
      browser,
      lists: () => this.#lists(),
      run: (task) => this.#run(task),
      requestRender: () => this.#renderer.scheduler.requestRender(),
      render: () => this.#renderer.scheduler.render(),
    }
    const isOpenElsewhere = (room: string): Promise<boolean> => this.#isOpenElsewhere(room)
    const isShown = (): boolean => this.#router.secret === null && practiceScreen() === null
    this.#front = new FrontState(context, { isShown, isOpenElsewhere })
    this.#router = new Router(context, this.#front, {
      emit: (event) => this.#emit(event),
      beforeListCloses,
      onListClosed: () => (this.#renderer.screen = null),
    })
    this.#renderer = new Renderer(this.#router, this.#front, isOpenElsewhere)
    this.#listen()
    void browser.newerBuild.ready.then(context.requestRender)
    this.#run(this.#router.start())
    this.#run(this.#checkForMove())
  }

  get screen(): Screen | null {
    return this.#renderer.screen
  }

  get open(): OpenList | null {
    return this.#router.list?.open ?? null
  }

  get freeze(): PageFreeze {
    return this.#router.freeze
  }

  /** Dispatches a user action. With `link`, the action is dropped unless that list is still the open one. */
  action(action: Action, link?: string): void {
    if (this.freeze.reopening !== null) return void this.freeze.reopening.then(() => this.action(action, link))
    const { list } = this.#router
    if (link !== undefined && (list === null || linkTo(list.open.secret) !== link)) return
    // Caret moves are visible only in other tabs, so they need no render here.
    const isSeen = action.do !== 'caret'
    if (isSeen) this.#renderer.scheduler.skipPause()
    if (isPageAction(action)) this.#dispatchPageAction(action)
    else this.#router.dispatch(action)
    if (isSeen) this.#renderer.scheduler.requestRender()
  }

  #dispatchPageAction(action: PageAction): void {
    switch (action.do) {
      case 'create':
        if (isLinkAsName(action.name, location)) return this.#router.openLink(action.name, false)
        return this.#run(this.#create(action.name, action.practice === true))
      case 'create-all':
        return this.#run(this.#front.createAll(action.lists))
      case 'add-links':
        return this.#run(this.#front.addLinks(action.found))
      case 'duplicate':
        return this.#run(this.#duplicate(action.nameOf, action.toRename))
      case 'open':
        return this.#router.openLink(action.link, action.toRename === true)
      case 'forget': {
        const room = action.list ?? this.open?.room
        return room === undefined ? undefined : this.#run(this.#router.forget(room, action.fromServer === true))
      }
      case 'panel':
        return this.#router.setPanel(!action.open ? 'list' : action.whole === true ? 'lab' : 'cluster')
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

  async #setName(name: string): Promise<void> {
    this.#nameChannel.post(name)
    if (this.#router.list !== null) return this.#router.list.setName(name)
    await this.#browser.registry.setPersonName(name)
    await this.#front.show()
  }

  async #create(name: string, isPractice: boolean): Promise<void> {
    // The button stays on the screen while the list is stored, and then until it has opened.
    const isOpening = this.#router.secret !== null && this.#router.list === null
    if (this.#isCreating || isOpening) return
    this.#isCreating = true
    this.#front.clearProblem()
    const created = await this.#lists()
      .then(({ createList }) => createList(this.#browser, name, isPractice))
      .finally(() => (this.#isCreating = false))
    this.#front.problem = creationProblem(created)
    if (!created.ok && practiceScreen() !== null) history.replaceState(null, '', location.pathname)
    if (!created.ok) return this.#front.show()
    location.hash = created.value
    // Another click could come before the `hashchange` event.
    await this.#router.openFromUrl()
  }

  async #duplicate(nameOf: DuplicateNamer, toRename: boolean): Promise<void> {
    const { list } = this.#router
    // Storing a long list takes a moment, in which the user may ask again.
    if (list === null || this.#isDuplicating) return
    this.#isDuplicating = true
    try {
      const secret = await (await this.#lists()).duplicateList(list.browser, list.edits, nameOf)
      if (list.open.onServer.memory.isKept === true) this.#router.duplicateOfKept = secret
      if (secret !== null && list === this.#router.list) this.#router.openLink(linkTo(secret), toRename)
      else if (this.#router.secret === null) await this.#front.show()
      else this.#renderer.scheduler.requestRender()
    } finally {
      this.#isDuplicating = false
    }
  }

  async #freshCopy(): Promise<void> {
    const { list } = this.#router
    const { retireStored } = await this.#lists()
    if (list !== this.#router.list) return
    if (list !== null) await retireStored(this.#browser, list.open)
    location.reload()
  }

  async #isOpenElsewhere(room: string): Promise<boolean> {
    const { isOpenElsewhere } = await this.#lists()
    const open = this.open?.room === room ? this.open : null
    return isOpenElsewhere(this.#browser, room, open && (() => open.client.status.hosted))
  }

  #listen(): void {
    const router = this.#router
    addEventListener('hashchange', () => this.#run(router.openFromUrl()))
    document.addEventListener('click', (event) => {
      if (this.#front.isImporting || this.#renderer.leaveGuard.isOn) router.goHomeInPlace(event)
    })
    addEventListener('popstate', () => this.#renderer.scheduler.requestRender())
    // Added before the list's own `pagehide` listener, so that these run before the list closes.
    addEventListener('pagehide', () => void router.recordWriter?.write())
    addEventListener('pagehide', () => void router.list?.push.flush())
    document.addEventListener('visibilitychange', () => document.hidden && void router.list?.push.flush())
    document.addEventListener('visibilitychange', () => router.recordWriter?.handleVisibilityChange())
    // Other tabs and other people may have changed the lists of the front page.
    const refreshFront = (): void => {
      if (document.visibilityState === 'visible' && router.secret === null) this.#run(this.#front.showCurrent())
    }
    document.addEventListener('visibilitychange', refreshFront)
    addEventListener('online', refreshFront)
    // Another tab may have opened the link that replaces this one.
    document.addEventListener('visibilitychange', () => this.open?.client.link.refresh())
  }

  async #checkForMove(): Promise<void> {
    if ((await this.#front.checkForMove()) && this.#router.secret === null) await this.#front.show()
  }

  #run(task: Promise<void>): void {
    task.catch((error: unknown) => {
      reportError(error)
      this.#router.cancelOpening()
      this.#front.showError(error)
    })
  }

  #lists(): Promise<Lists> {
    return this.#load().catch((cause: unknown) => {
      throw new NotLoaded('The code for lists could not be loaded.', { cause })
    })
  }

  /** Runs inside a node's step, so an exception from a script's listener is reported and not propagated. */
  #emit(event: FlotillaEvent): void {
    for (const listener of this.listeners) {
      try {
        listener(event)
      } catch (error) {
        reportError(error)
      }
    }
    this.#renderer.scheduler.requestRender()
  }
}
