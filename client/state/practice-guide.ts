/** On a practice list: what to do with one's own tabs to see an election, and whether it was done. */
import type { ClusterView, OwnTabsStep, TabId } from '../view.ts'

/** As many as practice shows. */
const TABS = 5

export class OwnTabs {
  #wereEnough = false
  #hasLooked = false
  #isDone = false
  /** The last one that was seen. Hidden pages look rarely, so it may be long gone. */
  #leader: TabId | null = null
  /** The one before it. A leader that is closed hands over first, and its links may end later. */
  #former: TabId | null = null

  /** Called with every view. */
  look({ tabs, inTouch, leader }: ClusterView, isPanelOpen: boolean): OwnTabsStep {
    const isGone = (tab: TabId | null): boolean => tab !== null && !tabs.some(({ id, reach }) => id === tab && reach === 'up')
    if (leader !== null) {
      this.#isDone ||= (isGone(this.#leader) || isGone(this.#former)) && inTouch > 1
      if (leader !== this.#leader && this.#wereEnough) this.#former = this.#leader
      this.#leader = leader
    }
    this.#wereEnough ||= inTouch >= TABS
    this.#hasLooked ||= isPanelOpen
    if (this.#isDone) return { step: 'done' }
    if (!this.#wereEnough) return { step: 'open', more: TABS - inTouch }
    if (!this.#hasLooked) return { step: 'look' }
    return { step: 'close', isThis: tabs.some(({ id, me }) => me && id === leader) }
  }
}
