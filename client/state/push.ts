/**
 * The setting *Notify me when this page is closed*. The code for push is loaded once this browser or another one has
 * subscribed to the list.
 */
import type { PendingCommand } from '../../shared/host/proposals.ts'
import { LIMITS } from '../../shared/limits.ts'
import type { CommandResult, ItemId } from '../../shared/list/commands.ts'
import type { ListPush, ListPushOptions, PageAttachment } from '../tab/list-push.ts'
import { endPush, loadListPush, supportsPush } from '../tab/lazy-push.ts'
import { pushChoiceOf, setPushChoice } from '../tab/push-choice.ts'
import type { PushProblem, PushSetting } from '../view.ts'

interface PushStateOptions extends ListPushOptions {
  readonly isGuest: boolean
  /** Tells the user why a press had no effect. */
  readonly report: (why: PushProblem) => void
}

/**
 * How often a dropped address is replaced until the page is shown again. Without a bound, seventeen browsers would evict
 * each other for ever.
 */
const REPLACEMENTS_MAX = 3

export class PushState {
  readonly #options: PushStateOptions
  #loading: Promise<ListPush> | null = null
  #push: ListPush | null = null
  /** Whether this page has to subscribe, or to check that the subscription still exists. */
  #isRenewalDue = true
  #pendingSubscribes = 0
  #replacements = 0
  /** Why the last renewal failed. */
  #failure: PushProblem | null = null
  #permission: NotificationPermission | null = null
  /** The items of the results that have arrived in this task. Null if there were no results. */
  #agreed: ItemId[] | null = null
  readonly #closed = new AbortController()
  readonly #attachment: PageAttachment

  /** `before`: the suspended state of the same list. */
  constructor(options: PushStateOptions, before?: PushState) {
    this.#options = options
    this.#attachment = before ? before.#attachment : { controller: null }
    if (before) this.#notify(before.#push?.notifier.unsent ?? [])
  }

  /** Call for each view of a list that is here or replaced. */
  update(): PushSetting {
    const { room, client } = this.#options.open
    const choice = pushChoiceOf(room)
    const permission = choice !== null && supportsPush() ? Notification.permission : null
    if (permission !== this.#permission) this.#isRenewalDue = true
    this.#permission = permission
    // An iPhone can misread the permission as `default`, so the renewal finds out whether the subscription has ended.
    const isOn = permission === 'granted' || (permission === 'default' && choice !== '')
    if (choice !== null && !isOn) setPushChoice(room, '')
    if (this.#loading === null && (choice !== null || client.replica.addresses.length > 0)) this.#load().catch(() => {})
    this.#push?.update()
    const obstacle = this.#obstacle
    const mayRenew = !client.link.isReplaced && (choice !== '' || obstacle === null)
    if (isOn && mayRenew) this.#renewIfDue()
    const problem = obstacle ?? (isOn ? this.#subscriptionProblem : null)
    return { isOn, problem, hasNotified: this.#hasNotified }
  }

  readonly #hasNotified = async (): Promise<boolean> => (await this.#push?.hasNotified()) === true

  #renewIfDue(): void {
    const { open, changed } = this.#options
    const mayReplace = this.#push?.isDropped === true && this.#failure === null && this.#replacements < REPLACEMENTS_MAX
    if (this.#pendingSubscribes > 0 || !(this.#isRenewalDue || mayReplace)) return
    if (mayReplace) this.#replacements++
    void this.#subscribe({ isGranted: this.#permission === 'granted' }).then((failure) => {
      // Withdrawing the permission has ended the subscription.
      if (failure === 'denied' && pushChoiceOf(open.room) !== null) setPushChoice(open.room, '')
      changed()
    })
  }

  get #subscriptionProblem(): PushProblem | null {
    if (this.#failure !== null) return this.#failure
    if (this.#push?.isRefused === true) return 'unknownService'
    if (this.#push?.isDropped !== true || this.#pendingSubscribes > 0) return null
    return this.#options.open.client.replica.addresses.length >= LIMITS.pushAddresses ? 'full' : 'failed'
  }

  /** An installed app is mostly resumed, and rarely loaded. */
  readonly #handleReturn = ({ type }: Event): void => {
    if (type === 'visibilitychange' && document.hidden) return
    this.#isRenewalDue = true
    this.#replacements = 0
    this.#options.changed()
  }

  /** Call from the press's own handler, because browsers ask for permission only there. */
  async set(isOn: boolean): Promise<void> {
    const { open, changed, report } = this.#options
    const obstacle = isOn ? this.#obstacle : null
    if (obstacle !== null) return report(obstacle)
    let failure: PushProblem | null = null
    try {
      if (!isOn) await endPush(open.room)
      else if ((await Notification.requestPermission()) === 'granted') {
        setPushChoice(open.room, '')
        changed()
        failure = await this.#subscribe({ isGranted: true })
      } else if (Notification.permission === 'denied') report('denied')
    } catch {
      failure = 'failed'
    }
    if (failure !== null) {
      report(failure)
      if (isOn) await endPush(open.room).catch(() => setPushChoice(open.room, null))
    }
    changed()
  }

  /** Call with the result of each of this page's commands. Undoing a tick is no news. */
  handleResult({ bytes }: PendingCommand, result: CommandResult): void {
    const { replica } = this.#options.open.client
    if (replica.addresses.length === 0) return
    if (this.#agreed === null) queueMicrotask(() => this.#notifyOfAgreed())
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

  /** Stops, but a tap on a notification still finds this page. */
  suspend(): void {
    this.#closed.abort()
    this.#push?.close()
  }

  close(): void {
    this.suspend()
    this.#attachment.controller?.abort()
  }

  get #obstacle(): PushProblem | null {
    const { open, isGuest } = this.#options
    // Only browsers on iOS and iPadOS have this property.
    if (!supportsPush() && Reflect.get(navigator, 'standalone') === false) return 'homeScreen'
    if (!supportsPush() || isGuest) return 'unsupported'
    if (open.mesh.push?.offer() === null) return 'serverOff'
    if (open.onServer.memory.isKept !== true || open.client.link.isReplaced) return 'notKept'
    if (Notification.permission === 'denied') return 'denied'
    return null
  }

  /** Resolves to the reason if it fails. */
  async #subscribe(options: { readonly isGranted: boolean }): Promise<PushProblem | null> {
    const { signal } = this.#closed
    // Adding the same listener again has no effect.
    addEventListener('online', this.#handleReturn, { signal })
    document.addEventListener('visibilitychange', this.#handleReturn, { signal })
    this.#permission = Notification.permission
    this.#isRenewalDue = false
    this.#failure = null
    this.#pendingSubscribes++
    this.#failure = await this.#load()
      .then((push) => push.subscribe(options))
      .then(() => null, problemOf)
    this.#pendingSubscribes--
    return this.#failure
  }

  #notifyOfAgreed(): void {
    const items = this.#agreed ?? []
    this.#agreed = null
    this.#notify(items)
  }

  #notify(items: readonly ItemId[]): void {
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
      this.#push ??= new Loaded(this.#options, this.#attachment)
      if (this.#closed.signal.aborted) this.#push.close()
      else this.#options.changed()
      return this.#push
    }
    return (this.#loading = this.#loading?.catch(start) ?? start())
  }
}

function problemOf(error: { readonly code?: unknown } | null): PushProblem {
  const code = error?.code
  if (code === 'refused') return 'unknownService'
  return code === 'worker' || code === 'denied' ? code : 'failed'
}
