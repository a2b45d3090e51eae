/**
 * Shows the push messages of one list or room (K17). It imports nothing, so that an app's worker can load it with
 * `importScripts`. A worker without pages is updated rarely, so every later version of the message must keep `title`
 * and `body`.
 */

interface PushWorkerEvent extends Event {
  waitUntil(until: Promise<unknown>): void
  readonly data: { json(): unknown } | null
  readonly notification: Notification
}
interface PushWorker extends EventTarget {
  readonly registration: ServiceWorkerRegistration
  skipWaiting(): Promise<void>
  readonly clients: {
    matchAll(options: object): Promise<readonly { readonly id: string; focus(): Promise<unknown> }[]>
    openWindow(url: string): Promise<unknown>
  }
}
/** What one person has added since the list was last shown: the first texts, and the number of all. */
interface Additions {
  readonly by: string
  readonly items: readonly string[]
  readonly count: number
}
/** A notification's `data` has one for each line. The worker of 1.0.0 stored only the additions. */
interface NotificationLine extends Additions {
  /** Counts the messages that the notification had accumulated when this line last changed. */
  readonly serial?: number
  /** When a message of this author last made a sound, by `Date.now()`. */
  readonly alertedAt?: number
}

// A block, so that these names do not collide with those of the script that imports this one.
{
  const worker = self as unknown as PushWorker
  const { registration } = worker
  const NAMED_MAX = 3
  const LINES_MAX = 5
  /** An author who switches apps between items sends each at once, and so does a page of 1.0.0. */
  const QUIET_MS = 30_000
  /** Messages arrive together after a phone was off, and each builds on the notification before it. */
  let queue: Promise<unknown> = Promise.resolve()

  const listen = (type: string, handler: (event: PushWorkerEvent) => Promise<unknown>): void =>
    worker.addEventListener(type, (event) => (event as PushWorkerEvent).waitUntil(handler(event as PushWorkerEvent)))

  /** What the recipient's page has stored in `client/network/push-subscription.ts`. Empty if it is lost. */
  const readTarget = (): Promise<{ readonly link?: string; readonly icon?: string }> =>
    new Promise<object | undefined>((resolve) => {
      const opening = indexedDB.open('flotilla push')
      opening.addEventListener('upgradeneeded', () => opening.transaction?.abort())
      opening.addEventListener('error', () => resolve(undefined))
      opening.addEventListener('success', () => {
        const request = opening.result.transaction('subscriptions').objectStore('subscriptions').get(registration.scope)
        for (const type of ['success', 'error']) request.addEventListener(type, () => resolve(request.result))
        opening.result.close()
      })
    }).then(
      (target) => target ?? {},
      () => ({}),
    )

  const readMessage = ({ data }: PushWorkerEvent): Record<string, unknown> => {
    try {
      return Object(data?.json())
    } catch {
      return {}
    }
  }

  const isAdditions = (value: unknown): value is Additions => {
    const { by, items, count } = Object(value)
    const isText = (one: unknown): boolean => typeof one === 'string'
    return isText(by) && Array.isArray(items) && items.every(isText) && Number.isSafeInteger(count)
  }

  const serialOf = (lines: readonly NotificationLine[]): number => lines[0]?.serial ?? 0

  /** WebKit may still show older notifications, and returns them in no defined order. */
  const newestLines = (shown: readonly Notification[]): readonly NotificationLine[] =>
    shown
      .map(({ data }) => [data].flat().filter(isAdditions))
      .reduce((newest, lines) => (serialOf(lines) >= serialOf(newest) ? lines : newest), [])

  /** The newest author comes first, because a collapsed notification shows one line. */
  const accumulate = (earlier: readonly NotificationLine[], { by, items, count }: Additions) => {
    const own = earlier.find((one) => one.by === by)
    const alertedAt = own?.alertedAt ?? -Infinity
    const isQuiet = Math.abs(Date.now() - alertedAt) < QUIET_MS
    const merged = {
      by,
      items: [...(own?.items ?? []), ...items].slice(0, NAMED_MAX),
      count: (own?.count ?? 0) + count,
      serial: serialOf(earlier) + 1,
      alertedAt: isQuiet ? alertedAt : Date.now(),
    }
    return { data: [merged, ...earlier.filter((one) => one !== own)].slice(0, LINES_MAX), isQuiet }
  }

  const lineOf = ({ by, items, count }: Additions): string =>
    `${by}: ${[...items, ...(count > items.length ? [`+${count - items.length}`] : [])].join(', ')}`

  /** Always shows something, because Safari revokes a subscription whose messages show nothing. */
  const show = async ({ version, title, body, added }: Record<string, unknown>): Promise<void> => {
    const [{ icon }, shown] = await Promise.all([readTarget(), registration.getNotifications().catch(() => [])])
    const { data, isQuiet } =
      version === 1 && isAdditions(added) ? accumulate(newestLines(shown), added) : { data: null, isQuiet: false }
    // Safari ignores tags.
    for (const notification of shown) notification.close()
    const text = data?.map(lineOf).join('\n') ?? (typeof body === 'string' ? body : '')
    const sound = isQuiet ? { silent: true } : { renotify: true }
    const options = { body: text, tag: registration.scope, ...sound, data, ...(icon !== undefined && { icon }) }
    await registration.showNotification(typeof title === 'string' && title !== '' ? title : location.host, options)
  }

  const openTarget = async ({ notification }: PushWorkerEvent): Promise<void> => {
    notification.close()
    const [{ link = location.origin }, pages, { held }] = await Promise.all([
      readTarget(),
      worker.clients.matchAll({ includeUncontrolled: true }),
      navigator.locks.query(),
    ])
    const page = pages.find(({ id }) => held?.some(({ name }) => name === `${registration.scope} ${id}`))
    await (page?.focus() ?? worker.clients.openWindow(link))
  }

  listen('install', () => worker.skipWaiting())
  listen('push', (event) => (queue = queue.catch(() => {}).then(() => show(readMessage(event)))))
  listen('notificationclick', openTarget)
  worker.addEventListener('message', (event) => {
    const { data, ports, source } = event as MessageEvent
    if (data === 'client-id' && source !== null && 'id' in source) ports[0]?.postMessage(source.id, [])
  })
}
