import { currentAddress } from '../../tab/print-address.ts'

/** WebKit refuses to close a service worker's notification that is younger than this, so they would pile up. */
const PAUSE_MS = 30_000

/** The one system notification of a list. */
export class ListNotification {
  readonly #tag: string
  #shown: Notification | null = null
  #unmark = (): void => {}
  /** Calls through the service worker are asynchronous, and must not overtake each other. */
  #queue = Promise.resolve()
  /** Runs while the service worker's notification may be too young to close. */
  #pause: ReturnType<typeof setTimeout> | null = null
  /** The newest call that the browser's refusal to close has delayed. */
  #deferred: (() => void) | null = null
  /** The wall time of the last notification that made a sound, unless the user has seen the list since. */
  #alertedAt = -Infinity

  constructor(tag: string) {
    this.#tag = tag
  }

  /** Closes the previous one first: a replacement by tag is silent, and Safari ignores tags. */
  show(title: string, body: string): void {
    const content = { body, tag: this.#tag, icon: 'icon-192.png', data: currentAddress().href }
    this.#enqueue(async () => {
      const isClosed = await this.#closeShown().catch(() => true) // The new one is shown anyway.
      this.#deferred = isClosed ? null : () => this.show(title, body)
      if (!isClosed) return
      const isSilent = Math.abs(Date.now() - this.#alertedAt) < PAUSE_MS
      if (!isSilent) this.#alertedAt = Date.now()
      const options = { ...content, ...(isSilent ? { silent: true } : { renotify: true }) }
      this.#unmark()
      try {
        this.#shown = new Notification(title, options)
        this.#shown.addEventListener('click', () => window.focus())
      } catch {
        // Phones show notifications only through the service worker.
        const registration = await navigator.serviceWorker.ready
        this.#markSender(registration)
        await registration.showNotification(title, options)
        this.#startPause()
      }
    })
  }

  /** Also closes one that an earlier tab showed through the service worker. */
  close(): void {
    this.#enqueue(async () => {
      this.#deferred = null
      this.#alertedAt = -Infinity
      this.#unmark()
      if (!(await this.#closeShown())) this.#deferred = () => this.close()
    })
  }

  /** Resolves to false if the browser refused, and may agree after the pause. */
  async #closeShown(): Promise<boolean> {
    this.#shown?.close()
    this.#shown = null
    if (Notification.permission !== 'granted') return true
    const registration = await navigator.serviceWorker.getRegistration()
    const open = async () => (await registration?.getNotifications({ tag: this.#tag })) ?? []
    for (const shown of await open()) shown.close()
    return this.#pause === null || (await open()).length === 0
  }

  #startPause(): void {
    const resume = async (): Promise<void> => {
      if (this.#pause !== pause) return // A newer notification has started its own.
      this.#pause = null
      this.#deferred?.()
    }
    const pause = setTimeout(() => this.#enqueue(resume), PAUSE_MS)
    this.#pause = pause
  }

  /** Holds a lock by which the service worker finds this tab after a tap. Only the worker knows the tab's client id. */
  #markSender({ active }: ServiceWorkerRegistration): void {
    const closed = new Promise<void>((resolve) => (this.#unmark = resolve))
    const { port1, port2 } = new MessageChannel()
    port1.addEventListener('message', ({ data: id }) => {
      port1.close()
      void navigator.locks.request(`${this.#tag}:${id}`, () => closed)
    })
    port1.start()
    active?.postMessage('client-id', [port2])
  }

  #enqueue(step: () => Promise<void>): void {
    this.#queue = this.#queue.then(step).catch(() => {}) // The browser lacks or forbids notifications.
  }
}
