/** The push notifications of one open list: this browser's subscription, its address in the list, and the sender. */
import { AddressSync } from '../../shared/list-client/address-sync.ts'
import { addressesToNotify } from '../../shared/list-client/queries.ts'
import { attachPage, notificationsOf, subscribe, unsubscribe } from '../network/push-subscription.ts'
import { ItemNotifier } from './item-notifier.ts'
import type { OpenList } from './open-list.ts'
import { pushChoiceOf, setPushChoice } from './push-choice.ts'

export { unsubscribe }

export interface ListPushOptions {
  readonly open: OpenList
  readonly randomId: () => string
  /** This user's name as others see it. */
  readonly author: () => string
}

export class ListPush {
  readonly notifier: ItemNotifier
  readonly #open: OpenList
  readonly #sync: AddressSync
  #attached = new AbortController()
  #isClosed = false

  constructor({ open, randomId, author }: ListPushOptions) {
    const { client, mesh, clock } = open
    this.#open = open
    this.#sync = new AddressSync(client, randomId)
    this.notifier = new ItemNotifier({
      clock,
      author,
      list: () => client.replica.agreed,
      hasPending: () => client.proposals.count > 0,
      isHidden: () => document.hidden,
      recipients: () => (open.onServer.memory.isKept === true ? addressesToNotify(client) : []),
      channel: () => mesh.push,
      handleGone: (address) => this.#isClosed || this.#sync.remove(address),
    })
  }

  /** Subscribes, or renews a subscription that has expired. Rejects if the browser or its push service fails. */
  async subscribe(): Promise<void> {
    const { room, secret, client } = this.#open
    const at = (path: string): URL => new URL(path, location.origin + location.pathname)
    const address = await subscribe(room, at('push-worker.js'), {
      link: at(`#${secret}`).href,
      icon: at('icon-192.png').href,
    })
    // The user may have switched it off meanwhile, also in another tab.
    if (pushChoiceOf(room) === null || client.link.isReplaced) return unsubscribe(room)
    setPushChoice(room, address)
    if (this.#isClosed) return
    this.#attached.abort()
    this.#attached = new AbortController()
    await attachPage(room, this.#attached.signal)
  }

  /** Call whenever the list may have changed, but not within a node's step. */
  update(): void {
    const { room, client } = this.#open
    const address = pushChoiceOf(room) || null
    this.#sync.update(address)
    if (address === null || !client.link.isReplaced) return
    // The choice stays, for the list under its new link.
    setPushChoice(room, '')
    unsubscribe(room).catch(reportError)
  }

  async hasNotified(): Promise<boolean> {
    return (await notificationsOf(this.#open.room).catch(() => [])).length > 0
  }

  close(): void {
    this.#isClosed = true
    this.notifier.close()
    this.#attached.abort()
  }
}
