/** Publishes the screen of the open list, or else of practice or the front page, at most once per animation frame. */
import { parseFragment } from '../../shared/wire/share-link.ts'
import { isLink, readAddress } from '../../shared/wire/share-link-parser.ts'
import { LeaveGuard } from '../tab/leave-guard.ts'
import { currentAddress } from '../tab/print-address.ts'
import type { Screen } from '../view.ts'
import { EMPTY_FRONT, linkTo } from './front-page.ts'
import type { FrontState } from './front-state.ts'
import { PollTimer } from './poll-timer.ts'
import { RenderScheduler, documentFrames } from './render-scheduler.ts'
import { practiceScreen, type Router } from './router.ts'

export class Renderer {
  /** Null while the list that the URL names is being opened. */
  screen = $state.raw<Screen | null>(null)
  readonly scheduler = new RenderScheduler(
    documentFrames,
    () => this.#publish(),
    () => this.#router.list?.work ?? null,
  )
  /** On while a link is being replaced, and until the server has the successor (G27). */
  readonly leaveGuard = new LeaveGuard()
  readonly #router: Router
  readonly #front: FrontState
  readonly #isOpenElsewhere: (room: string) => Promise<boolean>
  readonly #pollTimer: PollTimer

  constructor(router: Router, front: FrontState, isOpenElsewhere: (room: string) => Promise<boolean>) {
    this.#router = router
    this.#front = front
    this.#isOpenElsewhere = isOpenElsewhere
    this.screen = practiceScreen() ?? (isLink(readAddress(location)) || router.isResuming ? null : EMPTY_FRONT)
    this.#pollTimer = new PollTimer(
      () => router.list,
      () => this.scheduler.requestRender(),
    )
  }

  #publish(): void {
    const { list } = this.#router
    this.#pollTimer.update()
    if (list === null) {
      if (this.#router.secret !== null || this.#router.isResuming) return
      this.screen = practiceScreen() ?? this.#front.screen()
      this.leaveGuard.isOn = this.#front.isUploading
      return
    }
    if (list.isSuspended) return
    const { next } = list.replacement
    if (next !== null) return this.#router.follow(list, next)
    if (list.replacement.update()) {
      // The list page reads its settings and drafts when it is created, so it is removed until the next render.
      this.screen = null
      return this.scheduler.requestRender()
    }
    const page = parseFragment(currentAddress().hash)?.page ?? 'list'
    const shown = { panel: page !== 'list', whole: page === 'lab', toRename: this.#router.isToRename }
    const isOpenElsewhere = (): Promise<boolean> => this.#isOpenElsewhere(list.open.room)
    const view = list.view(shown.panel)
    this.leaveGuard.isOn = list.replacement.needsPage(view)
    this.screen = { at: 'list', link: linkTo(list.open.secret), ...shown, isOpenElsewhere, view }
    this.#router.recordWriter?.schedule()
  }
}
