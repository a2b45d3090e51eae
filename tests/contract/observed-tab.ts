/**
 * A tab under test, with everything that its transport reported. It may be a page in a browser, so all values are
 * passed as text (support/recorder.ts).
 */
import { fromBase64, toBase64, type TransportEvent } from '../support/recorder.ts'
import { within } from './scenario.ts'

/** One tab under test. */
export interface TransportTab {
  readonly id: string
  /** Calls this method of the transport. Bytes are passed as the recorder's text. */
  call(name: string, ...args: readonly unknown[]): Promise<void>
  /** The events after the first `after`. Waits until there are any. */
  events(after: number): Promise<readonly TransportEvent[]>
}

export interface TransportEnvironment {
  /** Opens a new tab. Its id is greater than all earlier ones. */
  open(): Promise<TransportTab>
  /** The tab disappears without a farewell. */
  crash?(tab: TransportTab): Promise<void>
}

/** Long enough for a busy machine. */
const TIMEOUT_MS = 60_000

export const bytesOf = (text: string): string => toBase64(new TextEncoder().encode(text))
const textOf = (base64: string): string => new TextDecoder().decode(fromBase64(base64))

/** A tab and all its events so far. */
export class ObservedTab {
  readonly tab: TransportTab
  readonly received: TransportEvent[] = []
  #asking: Promise<void> | null = null

  constructor(tab: TransportTab) {
    this.tab = tab
  }

  static async opened(environment: TransportEnvironment, hello?: string): Promise<ObservedTab> {
    const watched = new ObservedTab(await environment.open())
    await watched.call('setHello', bytesOf(hello ?? `hello of ${watched.id}`))
    return watched
  }

  get id(): string {
    return this.tab.id
  }

  call(name: string, ...args: readonly unknown[]): Promise<void> {
    return this.tab.call(name, ...args)
  }

  /** Waits until the condition holds for all events so far. */
  async until(what: string, holds: (events: readonly TransportEvent[]) => boolean): Promise<void> {
    const wait = async () => {
      while (!holds(this.received)) await this.#more()
    }
    await within(TIMEOUT_MS, `${this.id}: ${what}`, wait()).catch((error: unknown) => {
      throw new Error(`${String(error)} after ${this.describeEvents()}`)
    })
  }

  /** Only one request at a time, however many callers are waiting. */
  #more(): Promise<void> {
    this.#asking ??= this.tab.events(this.received.length).then((events) => {
      this.#asking = null
      this.received.push(...events)
    })
    return this.#asking
  }

  untilUp(other: ObservedTab, times = 1): Promise<void> {
    return this.until(
      `up with ${other.id}`,
      (events) => events.filter(({ type, ...rest }) => type === 'up' && isOf(rest, other)).length >= times,
    )
  }

  untilDown(other: ObservedTab, times = 1): Promise<void> {
    return this.until(
      `down with ${other.id}`,
      (events) => events.filter(({ type, ...rest }) => type === 'down' && isOf(rest, other)).length >= times,
    )
  }

  untilReceives(other: ObservedTab, text: string): Promise<void> {
    return this.until(`hears ${text.slice(0, 30)}`, () => this.textsFrom(other).includes(text))
  }

  messagesFrom(other: ObservedTab): readonly string[] {
    return this.received.flatMap((event) => (event.type === 'message' && event.tab === other.id ? [event.message] : []))
  }

  textsFrom(other: ObservedTab): readonly string[] {
    return this.messagesFrom(other).map((message) => (message.includes(':') ? message : textOf(message)))
  }

  hellosOf(other: ObservedTab): readonly string[] {
    return this.received.flatMap((event) =>
      (event.type === 'up' || event.type === 'hello') && event.tab === other.id ? [textOf(event.hello)] : [],
    )
  }

  sendText(other: ObservedTab, text: string): Promise<void> {
    return this.call('send', other.id, bytesOf(text))
  }

  describeEvents(): string {
    return this.received.map((event) => JSON.stringify(event).slice(0, 80)).join('\n')
  }
}

export const isOf = (event: object, other: ObservedTab): boolean => 'tab' in event && event.tab === other.id
