/** `pushAddress`, `revokePushAddress` and `notify` of a room in a web page (O37). */
import { pushError } from '../../client/network/push-error.ts'
import { attachPage, subscribe, unsubscribe } from '../../client/network/push-subscription.ts'
import { supportsPush } from '../../client/network/push-support.ts'
import { buildPush, sendPush } from '../../client/network/web-push.ts'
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
      if (Notification.permission !== 'granted' && (await Notification.requestPermission()) !== 'granted') {
        throw pushError('denied')
      }
      try {
        const address = await subscribe(id, new URL(worker, document.baseURI), { link })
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
      return sendPush(channel(), request)
    },
    close() {
      hasLeft = true
      attached.abort()
    },
  }
}
