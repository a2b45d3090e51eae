/** The guide on a practice list: tracks the steps that show the user an election among their own tabs. */
import type { ClusterView, PracticeGuideStep, TabId } from '../view.ts'

/** The same number of tabs as the simulated practice shows. */
const TABS = 5

export class PracticeGuide {
  #hadEnoughTabs = false
  #hasOpenedPanel = false
  /** A leader that disappeared and was replaced. It counts as closed unless it comes back. */
  #closed: TabId | null = null
  /** The last leader seen. Hidden pages update rarely, so it may be long gone. */
  #leader: TabId | null = null
  /**
   * The leader before `#leader`. A closing leader transfers leadership first, so its peer links may close after the
   * change.
   */
  #former: TabId | null = null

  /** Returns the guide's current step. Call with every view. */
  update({ tabs, inTouch, leader }: ClusterView, isPanelOpen: boolean): PracticeGuideStep {
    const isGone = (tab: TabId | null): boolean =>
      tab !== null && !tabs.some(({ id, reach }) => id === tab && reach === 'up')
    if (!isGone(this.#closed)) this.#closed = null
    if (leader !== null) {
      if (inTouch > 1) this.#closed ??= [this.#leader, this.#former].find(isGone) ?? null
      if (leader !== this.#leader && this.#hadEnoughTabs) this.#former = this.#leader
      this.#leader = leader
    }
    this.#hadEnoughTabs ||= inTouch >= TABS
    this.#hasOpenedPanel ||= isPanelOpen
    if (this.#closed !== null) return { step: 'done' }
    if (!this.#hadEnoughTabs) return { step: 'open', more: TABS - inTouch }
    if (!this.#hasOpenedPanel) return { step: 'look' }
    return { step: 'close', isThis: tabs.some(({ id, me }) => me && id === leader) }
  }
}
