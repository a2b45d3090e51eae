/** The guide on a practice list: tracks the steps that show the user an election among their own tabs. */
import type { ClusterView, PracticeGuideStep, TabId } from '../view.ts'

/** The same number of tabs as the simulated practice shows. */
const TABS = 5

export class PracticeGuide {
  #hadEnoughTabs = false
  #hasOpenedPanel = false
  #isDone = false
  /** The last leader seen. Hidden pages update rarely, so it may be long gone. */
  #leader: TabId | null = null
  /** The leader before `#leader`. A closing leader transfers leadership first, so its peer links may close after the change. */
  #former: TabId | null = null

  /** Returns the guide's current step. Call with every view. */
  update({ tabs, inTouch, leader }: ClusterView, isPanelOpen: boolean): PracticeGuideStep {
    const isGone = (tab: TabId | null): boolean => tab !== null && !tabs.some(({ id, reach }) => id === tab && reach === 'up')
    if (leader !== null) {
      this.#isDone ||= (isGone(this.#leader) || isGone(this.#former)) && inTouch > 1
      if (leader !== this.#leader && this.#hadEnoughTabs) this.#former = this.#leader
      this.#leader = leader
    }
    this.#hadEnoughTabs ||= inTouch >= TABS
    this.#hasOpenedPanel ||= isPanelOpen
    if (this.#isDone) return { step: 'done' }
    if (!this.#hadEnoughTabs) return { step: 'open', more: TABS - inTouch }
    if (!this.#hasOpenedPanel) return { step: 'look' }
    return { step: 'close', isThis: tabs.some(({ id, me }) => me && id === leader) }
  }
}
