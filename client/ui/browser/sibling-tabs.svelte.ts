/**
 * Coordinates the alerts of one list's tabs in this browser: whether any is visible, and which one notifies. That is
 * the tab that was visible last, because a phone suspends it last. Without Web Locks, every tab acts alone.
 */
import { openBroadcast } from '../../storage/open-broadcast.ts'
import { alertsLock, updateBadge } from './badge.ts'

export class SiblingTabs {
  /** Another tab shows the list, or did until a moment ago. */
  isAnotherVisible = $state(false)
  isNotifier = $state(false)
  readonly #alerts: string
  /** The lock that a visible tab holds, and the channel on which it announces that. */
  readonly #visible: string
  #channel: BroadcastChannel | null = null
  #resign = (): void => {}

  constructor(list: string) {
    this.#alerts = alertsLock(list)
    this.#visible = `visible:${list}`
  }

  /** Returns a cleanup function. */
  join(): () => void {
    const controller = new AbortController()
    const awaitHidden = (): void => {
      if (this.isAnotherVisible) return
      const released = navigator.locks.request(this.#visible, { mode: 'shared', signal: controller.signal }, () => {})
      const end = (): void => void (this.isAnotherVisible = false)
      this.isAnotherVisible = true
      released.then(end, end)
    }
    try {
      awaitHidden()
      this.#channel = new BroadcastChannel(`flotilla:${this.#visible}`)
      this.#channel.addEventListener('message', awaitHidden)
    } catch {
      // The page is not secure, or site data is blocked.
    }
    this.#requestAlerts({ steal: false })
    this.#yieldWhileFrozen(controller.signal)
    return () => {
      controller.abort()
      this.#channel?.close()
      this.#resign()
      this.isNotifier = false
    }
  }

  /** Marks this tab as visible, until the returned function is called. */
  show(): () => void {
    return holdLock(this.#visible, { steal: true }, (isHeld) => {
      if (!isHeld) return
      // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a BroadcastChannel has no target origin
      this.#channel?.postMessage(null)
      this.#requestAlerts({ steal: true })
    })
  }

  /**
   * A frozen notifier asks a running tab to take over. It keeps the lock if there is none, so that its badge and
   * notification stay. Any other frozen tab leaves the queue.
   */
  #yieldWhileFrozen(signal: AbortSignal): void {
    const channel = openBroadcast(`flotilla:${this.#alerts}`)
    let state: 'running' | 'frozen' | 'resigned' = 'running'
    const handleFreeze = (): void => {
      state = this.isNotifier ? 'frozen' : 'resigned'
      // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a BroadcastChannel has no target origin
      if (this.isNotifier) channel?.postMessage(null)
      else this.#resign()
    }
    const handleResume = (): void => {
      if (state === 'resigned') this.#requestAlerts({ steal: false })
      state = 'running'
    }
    document.addEventListener('freeze', handleFreeze, { signal })
    document.addEventListener('resume', handleResume, { signal })
    // Chromium delivers broadcasts even to a frozen page.
    channel?.addEventListener('message', () => state === 'running' && this.#requestAlerts({ steal: true }))
    signal.addEventListener('abort', () => channel?.close())
  }

  #requestAlerts(options: { steal: boolean }): void {
    const resignPrevious = this.#resign
    this.#resign = holdLock(this.#alerts, options, (isHeld) => {
      this.isNotifier = isHeld
      updateBadge()
    })
    resignPrevious()
  }
}

/**
 * Holds a lock until the returned function is called, and queues again if it is stolen. Stealing is safe because these
 * locks guard no data, and needed because a suspended tab releases nothing. Where locks are unavailable, it counts as
 * held.
 */
function holdLock(name: string, { steal }: { steal: boolean }, onchange: (isHeld: boolean) => void): () => void {
  const controller = new AbortController()
  const { signal } = controller
  const released = new Promise((resolve) => signal.addEventListener('abort', resolve))
  const request = async (options: LockOptions): Promise<void> => {
    try {
      await navigator.locks.request(name, options, () => {
        if (!signal.aborted) onchange(true)
        return released
      })
    } catch (error) {
      if (signal.aborted) return
      const isStolen = error instanceof DOMException && error.name === 'AbortError'
      onchange(!isStolen)
      if (isStolen) void request({ signal })
    }
  }
  void request(steal ? { steal } : { signal })
  return () => controller.abort()
}
