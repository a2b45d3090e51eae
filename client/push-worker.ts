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

// A block, so that these names do not collide with those of the script that imports this one.
{
  const worker = self as unknown as PushWorker
  const { registration } = worker
  const NAMED_MAX = 3
  const LINES_MAX = 5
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

  /** The newest author comes first, because a collapsed notification shows one line. */
  const accumulate = (earlier: readonly Additions[], { by, items, count }: Additions): readonly Additions[] => {
    const own = earlier.find((one) => one.by === by)
    const merged = {
      by,
      items: [...(own?.items ?? []), ...items].slice(0, NAMED_MAX),
      count: (own?.count ?? 0) + count,
    }
    return [merged, ...earlier.filter((one) => one !== own)].slice(0, LINES_MAX)
  }

  const lineOf = ({ by, items, count }: Additions): string =>
    `${by}: ${[...items, ...(count > items.length ? [`+${count - items.length}`] : [])].join(', ')}`

  /** Always shows something, because Safari revokes a subscription whose messages are silent. */
  const show = async ({ version, title, body, added }: Record<string, unknown>): Promise<void> => {
    const [{ icon }, shown] = await Promise.all([readTarget(), registration.getNotifications().catch(() => [])])
    const earlier = [shown.at(-1)?.data].flat().filter(isAdditions)
    const data = version === 1 && isAdditions(added) ? accumulate(earlier, added) : null
    // Safari ignores tags.
    for (const notification of shown) notification.close()
    const text = data?.map(lineOf).join('\n') ?? (typeof body === 'string' ? body : '')
    const options = { body: text, tag: registration.scope, renotify: true, data, ...(icon !== undefined && { icon }) }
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
