/** WebKit refuses to close a service worker's notification that is younger than this, so they would pile up. */
const PAUSE_MS = 30_000

/** The one system notification of a list. */
export class ListNotification {
  readonly #tag: string
  #shown: Notification | null = null
  #unmark = (): void => {}
  /** Calls through the service worker are asynchronous, and must not overtake each other. */
  #queue = Promise.resolve()
  #isPaused = false
  /** Shows the newest notification of the pause. */
  #deferred: (() => void) | null = null

  constructor(tag: string) {
    this.#tag = tag
  }

  /** Closes the previous one first: a replacement by tag is silent, and Safari ignores tags. */
  show(title: string, body: string): void {
    const options = { body, tag: this.#tag, renotify: true, icon: 'icon-192.png', data: location.href }
    this.#enqueue(async () => {
      this.#deferred = this.#isPaused ? () => this.show(title, body) : null
      if (this.#isPaused) return
      await this.#closeShown().catch(() => {}) // The new one is shown anyway.
      try {
        this.#shown = new Notification(title, options)
        this.#shown.addEventListener('click', () => window.focus())
      } catch {
        // Phones show notifications only through the service worker.
        const registration = await navigator.serviceWorker.ready
        this.#markSender(registration)
        await registration.showNotification(title, options)
        this.#pause()
      }
    })
  }

  /** Also closes one that an earlier tab showed through the service worker. */
  close(): void {
    this.#enqueue(() => {
      this.#deferred = null
      return this.#closeShown()
    })
  }

  async #closeShown(): Promise<void> {
    this.#shown?.close()
    this.#shown = null
    this.#unmark()
    if (Notification.permission !== 'granted') return
    const registration = await navigator.serviceWorker.getRegistration()
    for (const shown of (await registration?.getNotifications({ tag: this.#tag })) ?? []) shown.close()
  }

  #pause(): void {
    this.#isPaused = true
    const resume = async (): Promise<void> => {
      this.#isPaused = false
      this.#deferred?.()
    }
    setTimeout(() => this.#enqueue(resume), PAUSE_MS)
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
