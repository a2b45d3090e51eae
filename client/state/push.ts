/**
 * The setting *Notify me when this page is closed*. The code for push is loaded once this browser or another one has
 * subscribed to the list.
 */
import type { PendingCommand } from '../../shared/host/proposals.ts'
import { allowsPush } from '../../shared/list-client/queries.ts'
import type { CommandResult, ItemId } from '../../shared/list/commands.ts'
import type { ListPush, ListPushOptions } from '../tab/list-push.ts'
import { endPush, loadListPush, supportsPush } from '../tab/lazy-push.ts'
import { pushChoiceOf, setPushChoice } from '../tab/push-choice.ts'
import type { PushProblem, PushSetting } from '../view.ts'

interface PushStateOptions extends ListPushOptions {
  readonly isGuest: boolean
  readonly changed: () => void
  /** Tells the user why a press had no effect. */
  readonly report: (why: PushProblem) => void
}

export class PushState {
  readonly #options: PushStateOptions
  #loading: Promise<ListPush> | null = null
  #push: ListPush | null = null
  /** Whether this page has subscribed, or checked that the subscription still exists. */
  #renewal: 'due' | 'begun' | 'failed' = 'due'
  /** The items of the results that have arrived in this task. Null if there were no results. */
  #agreed: ItemId[] | null = null
  readonly #closed = new AbortController()

  constructor(options: PushStateOptions) {
    this.#options = options
  }

  /** Call for each view of a list that is here or replaced. */
  update(): PushSetting {
    const { room, client } = this.#options.open
    const choice = pushChoiceOf(room)
    const isOn = choice !== null && supportsPush() && Notification.permission === 'granted'
    if (choice !== null && !isOn) {
      // Withdrawing the permission has ended the subscription.
      setPushChoice(room, '')
      this.#renewal = 'due'
    }
    if (this.#loading === null && (choice !== null || client.replica.addresses.length > 0)) this.#load().catch(() => {})
    this.#push?.update()
    const obstacle = this.#obstacle
    const mayRenew = !client.link.isReplaced && (choice !== '' || obstacle === null)
    if (isOn && mayRenew && this.#renewal === 'due') this.#subscribe().catch(() => this.#retryLater())
    const problem = obstacle ?? (isOn && this.#renewal === 'failed' ? 'failed' : null)
    return { isOn, problem, hasNotified: this.#hasNotified }
  }

  readonly #hasNotified = async (): Promise<boolean> => (await this.#push?.hasNotified()) === true

  #retryLater(): void {
    this.#renewal = 'failed'
    const retry = (): void => {
      if (this.#renewal === 'failed') this.#renewal = 'due'
      this.#options.changed()
    }
    const options = { once: true, signal: this.#closed.signal }
    addEventListener('online', retry, options)
    document.addEventListener('visibilitychange', retry, options)
    this.#options.changed()
  }

  /** Call from the press's own handler, because browsers ask for permission only there. */
  async set(isOn: boolean): Promise<void> {
    const { open, changed, report } = this.#options
    const obstacle = isOn ? this.#obstacle : null
    if (obstacle !== null) return report(obstacle)
    try {
      if (!isOn) await endPush(open.room)
      else if ((await Notification.requestPermission()) === 'granted') {
        setPushChoice(open.room, '')
        changed()
        await this.#subscribe()
      } else if (Notification.permission === 'denied') report('denied')
    } catch {
      report('failed')
      if (isOn) await endPush(open.room).catch(() => setPushChoice(open.room, null))
    }
    changed()
  }

  /** Call with the result of each of this page's commands. Undoing a tick is no news. */
  handleResult({ bytes }: PendingCommand, result: CommandResult): void {
    const { replica } = this.#options.open.client
    if (replica.addresses.length === 0) return
    if (this.#agreed === null) queueMicrotask(() => this.#notify())
    this.#agreed ??= []
    const command = replica.readOwn(bytes)
    const isNews = command?.type === 'add' || (command?.type === 'check' && !command.done && command.back === undefined)
    if (isNews && result.ok && result.id !== null) this.#agreed.push(result.id)
  }

  /** Resolves once the notifier has the items that were agreed while its code was loading. */
  async whenLoaded(): Promise<void> {
    await this.#loading?.catch(() => {})
  }

  /** See `ItemNotifier.flush`. */
  async flush(): Promise<void> {
    await this.#push?.notifier.flush()
  }

  close(): void {
    this.#closed.abort()
    this.#push?.close()
  }

  get #obstacle(): PushProblem | null {
    const { open, isGuest } = this.#options
    // Only browsers on iOS and iPadOS have this property.
    if (!supportsPush() && Reflect.get(navigator, 'standalone') === false) return 'homeScreen'
    if (!supportsPush() || isGuest) return 'unsupported'
    if (open.mesh.push?.offer() === null) return 'serverOff'
    if (open.onServer.memory.isKept !== true || open.client.link.isReplaced) return 'notKept'
    if (Notification.permission === 'denied') return 'denied'
    return allowsPush(open.client) ? null : 'olderMember'
  }

  async #subscribe(): Promise<void> {
    this.#renewal = 'begun'
    await (await this.#load()).subscribe()
    this.#options.changed()
  }

  #notify(): void {
    const items = this.#agreed ?? []
    this.#agreed = null
    if (this.#push !== null) void this.#push.notifier.handleAgreed(items)
    else if (items.length > 0) {
      this.#load().then(
        ({ notifier }) => notifier.handleAgreed(items),
        () => {},
      )
    }
  }

  /** After a failure, only a press or an item tries again. */
  #load(): Promise<ListPush> {
    const start = async (): Promise<ListPush> => {
      const { ListPush: Loaded } = await loadListPush()
      this.#push ??= new Loaded(this.#options)
      if (this.#closed.signal.aborted) this.#push.close()
      else this.#options.changed()
      return this.#push
    }
    return (this.#loading = this.#loading?.catch(start) ?? start())
  }
}
