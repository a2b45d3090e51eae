/** The push notifications of one open list: this browser's subscription, its address in the list, and the sender. */
import { AddressSync } from '../../shared/list-client/address-sync.ts'
import { addressesToNotify } from '../../shared/list-client/queries.ts'
import { pushError } from '../network/push-error.ts'
import { attachPage, notificationsOf, subscribe, unsubscribe } from '../network/push-subscription.ts'
import { refusedHost, reportRefusedHost } from '../network/web-push.ts'
import { ItemNotifier } from './item-notifier.ts'
import type { OpenList } from './open-list.ts'
import { pushChoiceOf, setPushChoice } from './push-choice.ts'

export { unsubscribe }

export interface ListPushOptions {
  readonly open: OpenList
  readonly randomId: () => string
  /** This user's name as others see it. */
  readonly author: () => string
  readonly changed: () => void
}

/** Holds the signal of `attachPage`. It outlives a `ListPush`, so that a tap finds a frozen page too (K17c). */
export interface PageAttachment {
  controller: AbortController | null
}

export class ListPush {
  readonly notifier: ItemNotifier
  readonly #open: OpenList
  readonly #sync: AddressSync
  readonly #changed: () => void
  /**
   * This browser's address from an earlier visit, or the last one that this page saw in the list. It is never added
   * again, because a sender may have removed it for having ended. A new one, also of another tab, is yet to be added.
   */
  #established: string | null
  /** An established address that the list lacked even after catching up. */
  #dropped: string | null = null
  #isCatchingUp = false
  readonly #attachment: PageAttachment
  #isClosed = false

  constructor({ open, randomId, author, changed }: ListPushOptions, attachment: PageAttachment) {
    const { client, mesh, clock } = open
    this.#open = open
    this.#changed = changed
    this.#attachment = attachment
    this.#established = this.#address
    this.#sync = new AddressSync(client, randomId)
    this.notifier = new ItemNotifier({
      clock,
      author,
      list: () => client.replica.agreed,
      hasPending: () => client.proposals.count > 0,
      isHidden: () => document.hidden,
      isOffline: () => client.host.signaling === 'down',
      recipients: () => (open.onServer.memory.isKept === true ? addressesToNotify(client) : []),
      channel: () => mesh.push,
      handleGone: (address) => {
        if (this.#isClosed) return
        // A visit from the front page never calls `update`, and would remove this browser's address too.
        this.#updateSync()
        this.#sync.remove(address)
      },
    })
  }

  /** True if the list has dropped this browser's address. `subscribe` then replaces it. */
  get isDropped(): boolean {
    return this.#isMissing && this.#address === this.#dropped
  }

  /** True if the server does not forward to the push service of this browser's address. */
  get isRefused(): boolean {
    return refusedHost(this.#open.mesh.push, this.#address ?? '') !== null
  }

  /** Subscribes, or renews a subscription that has expired or was dropped. Rejects, usually with a `pushError`. */
  async subscribe({ isGranted }: { readonly isGranted: boolean }): Promise<void> {
    const { room, secret, client, mesh } = this.#open
    const at = (path: string): URL => new URL(path, location.origin + location.pathname)
    const target = { link: at(`#${secret}`).href, icon: at('icon-192.png').href }
    const hasEnded = (one: string): boolean => one === this.#dropped
    const address = await subscribe(room, at('push-worker.js'), target, { isGranted, hasEnded })
    // The user may have switched it off meanwhile, also in another tab.
    if (pushChoiceOf(room) === null || client.link.isReplaced) return unsubscribe(room)
    const host = refusedHost(mesh.push, address)
    if (host !== null) {
      reportRefusedHost(mesh.push, host)
      // A browser that was subscribed stays so, and is notified again once the operator lists the host.
      if (this.#address === null) throw pushError('refused', 'unknown-host')
    }
    setPushChoice(room, address)
    if (this.#isClosed) return
    const previous = this.#attachment.controller
    this.#attachment.controller = new AbortController()
    await attachPage(room, this.#attachment.controller.signal, previous)
  }

  /** Call whenever the list may have changed, but not within a node's step. */
  update(): void {
    const { room, client } = this.#open
    this.#updateSync()
    if (this.#isMissing && !this.isDropped && !this.#isCatchingUp) this.#confirmDrop().catch(reportError)
    if (this.#address === null || !client.link.isReplaced) return
    // The choice stays, for the list under its new link.
    setPushChoice(room, '')
    unsubscribe(room).catch(reportError)
  }

  async hasNotified(): Promise<boolean> {
    return (await notificationsOf(this.#open.room).catch(() => [])).length > 0
  }

  close(): void {
    this.#isClosed = true
    void this.notifier.flush()
    this.notifier.close()
  }

  get #address(): string | null {
    return pushChoiceOf(this.#open.room) || null
  }

  get #isMissing(): boolean {
    const address = this.#address
    return address !== null && address === this.#established && !this.#isListed(address)
  }

  #isListed(address: string | null): boolean {
    return this.#open.client.replica.addresses.some(([, listed]) => listed === address)
  }

  #updateSync(): void {
    const address = this.#address
    if (this.#isListed(address)) this.#established = address
    this.#sync.update(address, { mayAdd: address !== this.#established })
  }

  /** This page's copy may just be older than the address. */
  async #confirmDrop(): Promise<void> {
    const address = this.#address
    this.#isCatchingUp = true
    await this.#open.client.read('linearizable')
    this.#isCatchingUp = false
    if (!this.#isListed(address)) this.#dropped = address
    if (!this.#isClosed) this.#changed()
  }
}
