/**
 * Tells other browsers of the items that this page has put on the list (K18). People add an item and lock the phone, so
 * the first message goes at once. Later items are collected, and their messages are encrypted in advance, because a page
 * that is closing cannot wait for that.
 */
import type { Clock } from '../../shared/host/ports.ts'
import type { ItemId } from '../../shared/list/commands.ts'
import type { List } from '../../shared/list/list.ts'
import type { PushChannel } from '../../shared/mesh/types.ts'
import type { PushRequest } from '../../shared/signaling.ts'
import { buildPush, sendPush, type PushMessage } from '../network/web-push.ts'

interface NotifierPorts {
  readonly clock: Clock
  author(): string
  list(): Pick<List, 'name' | 'order'>
  /** True while further commands of this page are about to be agreed, as in a paste. */
  hasPending(): boolean
  isHidden(): boolean
  isOffline(): boolean
  recipients(): readonly string[]
  channel(): PushChannel | undefined
  /** The subscription has ended, or the address is malformed. */
  handleGone(address: string): void
}

interface Batch {
  readonly items: readonly ItemId[]
  readonly requests: readonly (readonly [address: string, request: PushRequest])[]
}

/** How long a first message waits for the page's pending commands. */
const PENDING_MS = 3_000
/** WebKit cannot replace a notification for 30 seconds. `client/ui/list/push-fallback.ts` must wait longer than this. */
const COLLECT_MS = 31_000
/** The address of a later build, which may know how to use it. */
const LATER_VERSION = /^(?!1\.)\d+\./
const NAMED_MAX = 3
/** In code points. Five texts of this length fit a message. */
const TEXT_MAX = 80

export class ItemNotifier {
  readonly #ports: NotifierPorts
  readonly #unsent = new Set<ItemId>()
  #ready: Batch | null = null
  /** The newest run of `#prepare`. Earlier ones discard their result. */
  #run: object | null = null
  #prepared: Promise<void> = Promise.resolve()
  #cancelTimer: (() => void) | null = null
  /** True for `COLLECT_MS` after a message. */
  #isCollecting = false
  #isOverdue = false

  constructor(ports: NotifierPorts) {
    this.#ports = ports
  }

  /** The items that no message has reported yet. */
  get unsent(): readonly ItemId[] {
    return [...this.#unsent]
  }

  /** Call when commands of this page were agreed, with the items that they added or unticked. Never rejects. */
  async handleAgreed(items: readonly ItemId[]): Promise<void> {
    for (const item of items) this.#unsent.add(item)
    if (this.#unsent.size === 0) return
    if (this.#cancelTimer === null) this.#startTimer(PENDING_MS)
    await (this.#prepared = this.#prepare())
  }

  /** Sends what is encrypted before it returns, and the rest before it resolves. A failure is never retried. */
  async flush(): Promise<void> {
    if (this.#unsent.size === 0) return
    this.#send()
    this.#isOverdue = this.#unsent.size > 0
    await this.#prepared
  }

  close(): void {
    this.#cancelTimer?.()
    this.#run = null
  }

  async #prepare(): Promise<void> {
    const ports = this.#ports
    const run = (this.#run = {})
    const items = [...this.#unsent]
    const message = this.#messageFor(items)
    const build = (address: string): Promise<Batch['requests']> =>
      buildPush(address, message!, ports.channel()?.offer()?.contact).then(
        (request) => [[address, request]],
        ({ code }: { readonly code?: string }) => {
          if (code === 'address' && !LATER_VERSION.test(address)) ports.handleGone(address)
          return []
        },
      )
    const requests = message === null ? [] : (await Promise.all(ports.recipients().map(build))).flat()
    if (this.#run !== run) return
    this.#ready = { items, requests }
    if (this.#isOverdue || ports.isHidden() || !(this.#isCollecting || ports.hasPending())) this.#send()
  }

  #send(): void {
    const [ports, batch] = [this.#ports, this.#ready]
    if (batch === null) return
    if (ports.isOffline()) return this.#startTimer(COLLECT_MS)
    const recipients = ports.recipients()
    const requests = batch.requests.filter(([one]) => recipients.includes(one))
    for (const [address, request] of requests) {
      sendPush(ports.channel(), request).then(
        (outcome) => outcome === 'gone' && ports.handleGone(address),
        () => {}, // The server counts failures. The author can do nothing about them.
      )
    }
    for (const item of batch.items) this.#unsent.delete(item)
    this.#ready = this.#run = null
    this.#isOverdue = false
    // A batch that alerted nobody, such as a heading, must not delay the next item.
    if (requests.length > 0) {
      this.#isCollecting = true
      this.#startTimer(COLLECT_MS)
    } else if (!this.#isCollecting) this.#startTimer(PENDING_MS)
    if (this.#unsent.size > 0) this.#prepared = this.#prepare()
  }

  #startTimer(delayMs: number): void {
    const { clock } = this.#ports
    this.#cancelTimer?.()
    this.#cancelTimer = clock.wake(clock.now() + delayMs, () => {
      this.#cancelTimer = null
      this.#isCollecting = false
      this.#isOverdue = this.#unsent.size > 0
      if (this.#isOverdue) this.#prepared = this.#prepare()
    })
  }

  /** Null if none of the items is still open. */
  #messageFor(ids: readonly ItemId[]): PushMessage | null {
    const { name, order } = this.#ports.list()
    const texts = ids.flatMap((id) => {
      const slot = order.find(id)
      const isOpen = slot?.deleted === false && !slot.item.done && !slot.item.heading
      return isOpen && slot.item.text.trim() !== '' ? slot.item.text : []
    })
    const added = {
      by: oneLine(this.#ports.author()),
      items: texts.slice(0, NAMED_MAX).map(oneLine),
      count: texts.length,
    }
    return texts.length === 0 ? null : { title: oneLine(name), body: '', added }
  }
}

function oneLine(text: string): string {
  const points = Array.from(text.replaceAll(/[\s\p{Cc}]+/gu, ' ').trim())
  return points.length > TEXT_MAX ? `${points.slice(0, TEXT_MAX - 1).join('')}…` : points.join('')
}
