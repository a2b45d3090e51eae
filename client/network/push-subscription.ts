/**
 * This browser's push subscription for one list or room. Each has a service worker registration of its own, under a
 * scope that no page uses, so that it has its own key and can be ended alone (K17).
 */
import { pushError } from './push-error.ts'
import { createAddress } from './web-push.ts'

/** What a notification opens and shows. The recipient stores it, so that no sender can choose it. */
interface PushTarget {
  readonly link: string
  readonly icon?: string
}

interface SubscribeOptions {
  /**
   * Without permission, only an existing subscription is returned. An iPhone's app that a notification has opened can
   * read the permission as `default`, although its subscription works.
   */
  readonly isGranted: boolean
  /** A browser can go on returning a subscription that its service has ended. Such a one is replaced. */
  readonly hasEnded: (address: string) => boolean
}

/** A browser that cannot reach its push service may never answer. */
const TIMEOUT_MS = 30_000

const folderOf = (id: string): string => `flotilla-push/${id}/`

/** Resolves to the same address while the subscription lasts. `id` must be safe in a URL's path. */
export function subscribe(
  id: string,
  worker: URL,
  target: PushTarget,
  { isGranted, hasEnded }: SubscribeOptions,
): Promise<string> {
  const run = async (): Promise<string> => {
    if (!isGranted && !(await hasSubscription(id))) throw pushError('denied')
    const { scope, pushManager } = await register(worker, new URL(folderOf(id), worker).href)
    const stored: { readonly address: string } | undefined = await withRecords((records) => records.get(scope))
    const current = await pushManager.getSubscription()
    let address = current !== null && stored?.address.endsWith(current.endpoint) === true ? stored.address : null
    if (address === null || hasEnded(address)) {
      if (current !== null) await withTimeout(current.unsubscribe(), 'unreachable')
      if (!isGranted) throw pushError('denied')
      address = await createAddress((applicationServerKey) =>
        withTimeout(pushManager.subscribe({ userVisibleOnly: true, applicationServerKey }), 'unreachable'),
      )
    }
    await withRecords((records) => records.put({ ...target, address }, scope))
    return address
  }
  return navigator.locks.request(folderOf(id), run)
}

/** Does nothing if there is no subscription. */
export async function unsubscribe(id: string): Promise<void> {
  await navigator.locks.request(folderOf(id), async () => {
    for (const registration of await registrationsOf(id)) {
      await closeNotifications(registration)
      // Unregistering ends the subscription too, should its service be unreachable now.
      const subscription = await registration.pushManager.getSubscription().catch(() => null)
      if (subscription !== null) await withTimeout(subscription.unsubscribe(), 'unreachable').catch(() => {})
      await registration.unregister()
      await withRecords((records) => records.delete(registration.scope))
    }
  })
}

/**
 * Until `signal` aborts, closes the notification whenever the page is shown, and lets a tap focus this page instead of
 * opening another. The worker finds it by a lock that names its client id, which only the worker knows.
 * `previous` is aborted only once that lock is held, because a page may freeze at any moment.
 */
export async function attachPage(id: string, signal: AbortSignal, previous?: AbortController | null): Promise<void> {
  signal.addEventListener('abort', () => previous?.abort())
  const [registration] = await registrationsOf(id)
  if (registration === undefined || signal.aborted) return
  const closeIfShown = (): unknown => document.hidden || closeNotifications(registration)
  document.addEventListener('visibilitychange', closeIfShown, { signal })
  closeIfShown()
  const aborted = new Promise((resolve) => signal.addEventListener('abort', resolve))
  const { port1, port2 } = new MessageChannel()
  port1.addEventListener('message', ({ data: client }) => {
    port1.close()
    void navigator.locks.request(`${registration.scope} ${client}`, { mode: 'shared' }, () => {
      previous?.abort()
      return aborted
    })
  })
  port1.start()
  registration.active?.postMessage('client-id', [port2])
}

export async function notificationsOf(id: string): Promise<readonly Notification[]> {
  return (await registrationsOf(id))[0]?.getNotifications() ?? []
}

async function hasSubscription(id: string): Promise<boolean> {
  const [registration] = await registrationsOf(id).catch(() => [])
  return registration !== undefined && (await registration.pushManager.getSubscription().catch(() => null)) !== null
}

async function registrationsOf(id: string): Promise<readonly ServiceWorkerRegistration[]> {
  return (await navigator.serviceWorker.getRegistrations()).filter(({ scope }) => scope.endsWith(`/${folderOf(id)}`))
}

async function closeNotifications(registration: ServiceWorkerRegistration): Promise<void> {
  for (const notification of await registration.getNotifications().catch(() => [])) notification.close()
}

/** `serviceWorker.ready` never resolves for a scope without pages, so this waits for the worker's state. */
function register(worker: URL, scope: string): Promise<ServiceWorkerRegistration> {
  const activate = async (): Promise<ServiceWorkerRegistration> => {
    const registration = await navigator.serviceWorker.register(worker, { scope, updateViaCache: 'none' })
    while (registration.active === null) {
      const pendingWorker = (registration.installing ?? registration.waiting)!
      await new Promise((resolve) => pendingWorker.addEventListener('statechange', resolve, { once: true }))
    }
    return registration
  }
  return withTimeout(activate(), 'worker')
}

function withTimeout<T>(task: Promise<T>, code: 'worker' | 'unreachable'): Promise<T> {
  return new Promise((resolve, reject) => {
    const fail = (cause?: unknown): void => reject(pushError(code, cause))
    const timer = setTimeout(fail, TIMEOUT_MS)
    void task.then(resolve, fail).finally(() => clearTimeout(timer))
  })
}

/** The worker reads the same database. A cache would be simpler, but the service workers of apps delete unknown ones. */
function withRecords<T>(use: (records: IDBObjectStore) => IDBRequest<T>): Promise<T> {
  return new Promise<T>((resolve, reject) => {
    const openRequest = indexedDB.open('flotilla push')
    openRequest.addEventListener('upgradeneeded', () => openRequest.result.createObjectStore('subscriptions'))
    openRequest.addEventListener('error', () => reject(openRequest.error))
    openRequest.addEventListener('success', () => {
      const transaction = openRequest.result.transaction('subscriptions', 'readwrite')
      const request = use(transaction.objectStore('subscriptions'))
      transaction.addEventListener('complete', () => resolve(request.result))
      transaction.addEventListener('abort', () => reject(transaction.error))
      openRequest.result.close()
    })
  })
}
