/** `pushAddress`, `revokePushAddress` and `notify` of a room in a web page (O37). */
import { pushError } from '../../client/network/push-error.ts'
import { attachPage, subscribe, unsubscribe } from '../../client/network/push-subscription.ts'
import { supportsPush } from '../../client/network/push-support.ts'
import { buildPush, refusedHost, reportRefusedHost, sendPush } from '../../client/network/web-push.ts'
import type { PushChannel } from '../../shared/mesh/types.ts'
import type { RoomPush } from './room-environment.ts'

interface RoomPushOptions {
  /** Names the room and the option `as`. */
  readonly id: string
  readonly server: string
  readonly channel: () => PushChannel | undefined
}

export function pushInPage({ id, server, channel }: RoomPushOptions): RoomPush {
  let attached = new AbortController()
  let hasLeft = false
  /** The addresses for which `notify` has resolved to `'gone'`. */
  const gone = new Set<string>()
  const attach = (): void => {
    attached.abort()
    attached = new AbortController()
    if (!hasLeft && supportsPush()) attachPage(id, attached.signal).catch(() => {}) // The page may not use storage.
  }
  attach()
  return {
    async subscribe(link, worker = `${server}push-worker.js`) {
      if (!supportsPush()) throw pushError('unsupported')
      if (channel()?.offer() === null) throw pushError('off')
      const isGranted = Notification.permission === 'granted' || (await Notification.requestPermission()) === 'granted'
      if (!isGranted && Notification.permission === 'denied') throw pushError('denied')
      try {
        const options = { isGranted, hasEnded: (one: string) => gone.has(one) }
        const address = await subscribe(id, new URL(worker, document.baseURI), { link }, options)
        warnIfRefused(channel(), address)
        attach()
        return address
      } catch (error) {
        throw typeof (error as { code?: unknown } | null)?.code === 'string' ? error : pushError('unsupported', error)
      }
    },
    async unsubscribe() {
      if (supportsPush()) await unsubscribe(id)
    },
    async notify(address, { title, body = '' }) {
      if (typeof title !== 'string' || typeof body !== 'string') {
        throw new TypeError('`title` and `body` must be strings.')
      }
      const request = await buildPush(address, { title, body }, channel()?.offer()?.contact)
      const outcome = await sendPush(channel(), request)
      if (outcome === 'gone') gone.add(address)
      return outcome
    },
    close() {
      hasLeft = true
      attached.abort()
    },
  }
}

/** Only a warning, because the address works as soon as the operator lists its host. */
function warnIfRefused(channel: PushChannel | undefined, address: string): void {
  const host = refusedHost(channel, address)
  if (host === null) return
  reportRefusedHost(channel, host)
  // oxlint-disable-next-line no-console -- for the app's developer
  console.warn(`Flotilla: this browser cannot be notified. The server's PUSH_HOSTS or \`push.hosts\` lacks ${host}.`)
}
