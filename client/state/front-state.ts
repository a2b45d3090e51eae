/** The state of the front page: the stored lists, the imports, and the problem that it shows. */
import { NotStored } from '../../shared/supervisor/ports.ts'
import { newAddress } from '../tab/moved-site.ts'
import type { FoundLinks, FrontProblem, FrontScreen, ListCopy } from '../view.ts'
import { FrontImport } from './front-import.ts'
import { EMPTY_FRONT, personOf, summaries, creationProblem, guestProblem, type StoredSummary } from './front-page.ts'
import { FrontUpdates } from './front-updates.ts'
import type { Lists } from './list-api.ts'
import { NotLoaded, type PageContext } from './page-context.ts'

interface FrontOptions {
  /** True while the URL names neither a list nor practice. */
  readonly isShown: () => boolean
  readonly isOpenElsewhere: (room: string) => Promise<boolean>
}

export class FrontState {
  /** Appears when the lists are next read. */
  problem: FrontProblem | null = null
  readonly #page: PageContext
  readonly #options: FrontOptions
  readonly #updates: FrontUpdates
  readonly #import: FrontImport
  #screen: FrontScreen = EMPTY_FRONT
  #added: FoundLinks | null = null
  #movedTo: string | null = null
  /** True while the sheet for moving to another device is open. */
  #isMoving = false
  /** Lists that are being deleted from this browser. They are hidden while the other tabs take over. */
  readonly #forgetting = new Map<string, { readonly fromServer: boolean }>()

  constructor(page: PageContext, options: FrontOptions) {
    this.#page = page
    this.#options = options
    this.#import = new FrontImport(page.requestRender)
    this.#updates = new FrontUpdates(page.browser, () => this.show())
  }

  /** True while leaving the page would end an import, or hide why it failed. */
  get isImporting(): boolean {
    return this.#import.needsPage
  }

  /** True until the server has the successors of all replaced links (G27). */
  get isUploading(): boolean {
    return this.#screen.lists?.some(({ isUploadDue, sync }) => isUploadDue && sync === 'checking') === true
  }

  /** Call only to draw it, because the end of an import then counts as seen. */
  screen(): FrontScreen {
    return { ...this.#screen, importProgress: this.#import.show() }
  }

  /** Replaces the result of the last action. */
  setProblem(problem: FrontProblem | null): void {
    this.#added = null
    this.problem = problem
  }

  /** Removes the problem at once, so that a repeated failure can be told from the earlier one. */
  clearProblem(): void {
    this.problem = null
    this.#screen = { ...this.#screen, problem: null }
  }

  showError(error: unknown): void {
    // The front page may still be reading its lists, and then draws this problem with them.
    this.problem = problemOf(error)
    this.#screen = { ...this.#screen, lists: this.#screen.lists ?? [], problem: this.problem }
    this.#page.requestRender()
  }

  /** Removes what the page says about the last imports. */
  dismissImports(): void {
    this.#added = null
    this.#import.dismiss()
  }

  /** Resolves once no list is being visited. */
  stopUpdates(): Promise<unknown> {
    return this.#updates.stop()
  }

  /** Resolves to true if the site has moved to another address. */
  async checkForMove(): Promise<boolean> {
    this.#movedTo = await newAddress()
    return this.#movedTo !== null
  }

  /** Hides a list while `forget` runs, and then shows the problem that it resolves to. */
  async whileForgetting(room: string, fromServer: boolean, forget: () => Promise<FrontProblem | null>): Promise<void> {
    this.problem = null
    this.dismissImports()
    this.#forgetting.set(room, { fromServer })
    try {
      await this.show()
      this.problem = await forget()
    } finally {
      this.#forgetting.delete(room)
    }
    await this.showCurrent()
  }

  /** Shows the stored lists. */
  async show(): Promise<void> {
    await this.#read()
  }

  async #read(): Promise<readonly StoredSummary[]> {
    const withFindings = this.#updates.snapshot()
    const me = personOf(await this.#page.browser.registry.person())
    const lists = (await summaries(this.#page.browser, me)).filter(({ record }) => !this.#forgetting.has(record.room))
    const copyOf = (list: string): Promise<ListCopy | null> =>
      this.#updates.copyOf(list, async () => (await this.#page.lists()).storedCopy(this.#page.browser, list))
    const isDeleting = [...this.#forgetting.values()].some(({ fromServer }) => fromServer)
    this.#screen = {
      ...EMPTY_FRONT,
      me,
      lists: lists.map(withFindings),
      added: this.#added,
      problem: this.problem,
      isDeleting,
      movedTo: this.#movedTo,
      copyOf,
      isOpenElsewhere: this.#options.isOpenElsewhere,
      confirmCopies: () => this.#confirmCopies(),
    }
    this.#page.requestRender()
    return lists
  }

  /** Shows the stored lists, and then brings them up to date. If that fails, they stay. */
  showCurrent(): Promise<void> {
    const read = async (): Promise<readonly StoredSummary[]> => {
      const lists = await this.#read()
      // Forgetting opens a list, and a page runs one list at a time.
      return this.#options.isShown() && this.#forgetting.size === 0 ? lists : []
    }
    return this.#updates.start(read, this.#isMoving)
  }

  /** The earlier findings are withdrawn at once, so that the caller never shows them as confirmed. */
  #confirmCopies(): () => void {
    const lists = this.#screen.lists?.map((list) => (list.sync ? { ...list, sync: 'checking' as const } : list))
    this.#screen = { ...this.#screen, lists: lists ?? null }
    this.#page.render()
    this.#isMoving = true
    this.#page.run(this.showCurrent())
    return () => (this.#isMoving = false)
  }

  async addLinks(found: FoundLinks): Promise<void> {
    const isStored = await this.#runImport(found.links, async ({ addLinks }, onStored) => {
      await addLinks(this.#page.browser, found.links, onStored)
      return null
    })
    // A link is not a copy yet, so `added` says what has arrived.
    if (isStored) this.#import.dismiss()
    this.#added = isStored ? found : null
    await this.showCurrent()
  }

  async createAll(lists: readonly ListCopy[]): Promise<void> {
    await this.#runImport(lists, async ({ createList }, onStored) => {
      // Create in reverse, because the front page shows the newest list first.
      for (const [at, { name, items }] of [...lists.entries()].toReversed()) {
        const created = await createList(this.#page.browser, name, false, items)
        if (!created.ok) return creationProblem(created)
        onStored(at)
      }
      return null
    })
    await this.showCurrent()
  }

  /** Does not read the front page, which takes longer with every list. Resolves to true if all lists were stored. */
  async #runImport(
    lists: readonly { readonly name: string }[],
    store: (api: Lists, onStored: (at: number) => void) => Promise<FrontProblem | null>,
  ): Promise<boolean> {
    this.problem = this.#page.browser.locks === null ? guestProblem() : null
    if (this.problem !== null) return false
    this.#added = null
    this.#screen = { ...this.#screen, problem: null, added: null }
    const names = lists.map(({ name }) => name)
    return this.#import.run(names, async (onStored) => {
      try {
        return await store(await this.#page.lists(), onStored)
      } catch (error) {
        reportError(error)
        return problemOf(error)
      }
    })
  }
}

function problemOf(error: unknown): FrontProblem {
  if (error instanceof NotLoaded) return 'not-loaded'
  return error instanceof NotStored && error.reason.type === 'full' ? 'storage-full' : 'no-storage'
}
