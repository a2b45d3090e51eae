/**
 * A phone on throttled mobile data has a backlog of edits to send or to fetch, while another device is online. It must
 * finish before the throttle ends.
 */
import type { Millis } from '../../../shared/host/ports.ts'
import { END } from '../../../shared/list/commands.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import type { Phone } from './offline-stretches.ts'
import { Violated } from './violated.ts'

const FINISHES = 'a backlog is agreed on a throttled line'

/** Counted from when the line has at least 64 kbit/s. */
const WITHIN: Millis = 60_000
const POLL: Millis = 250
/** Makes up for the simulator's short ids, so that an edit has about its real size. */
const TEXT_LENGTH = 80

export interface ThrottledPhone extends Phone {
  /** In kbit/s, in each direction. Call it after `setOnline`. */
  throttle(kbit: number): void
}

export class ThrottledBacklog {
  readonly #phone: ThrottledPhone
  readonly #other: SimPage
  readonly #prng: Prng
  readonly #texts: string[] = []

  constructor(phone: ThrottledPhone, other: SimPage) {
    this.#phone = phone
    this.#other = other
    this.#prng = phone.simulation.prng('throttled backlog')
  }

  async run(): Promise<void> {
    const [phone, prng] = [this.#phone, this.#prng]
    const task = prng.pick(['send', 'send', 'fetch', 'first visit'] as const)
    const [count, kbit] = [prng.pick([50, 150, 200, 300]), prng.pick([64, 64, 128])]
    const plan = `${task}, ${count} edits, ${kbit} kbit/s`
    if (task !== 'first visit') await this.#visitAndLoseSignal()
    const author = task === 'send' ? this.#page! : this.#other
    for (let k = 0; k < count; k++) this.#add(author)
    // The other device may need the phone's vote, in which case its edits still wait.
    await this.#wait(5_000, () => this.#hasAll(author))

    phone.simulation.trace('run', `FAULT throttled line: ${plan}`)
    phone.setOnline(true)
    phone.throttle(kbit)
    if (task === 'first visit') phone.open()
    if (prng.chance(0.3)) await this.#dip(kbit)
    await this.#expect(FINISHES, plan, () => this.#hasAll(this.#page) && this.#hasAll(this.#other))
    this.#add(this.#page!)
    await this.#expect(FINISHES, `the edit after ${plan}`, () => this.#hasAll(this.#page) && this.#hasAll(this.#other))
  }

  async #visitAndLoseSignal(): Promise<void> {
    this.#phone.open()
    await this.#expect('a phone gets the list', '', () => (this.#page?.client?.replica.lastApplied ?? 0) > 0)
    await this.#wait(this.#prng.pick([500, 4_000]))
    this.#phone.setOnline(false)
    await this.#wait(this.#prng.pick([2_000, 12_000]))
  }

  /** For some seconds the line is slower than the product promises to cope with. */
  async #dip(kbit: number): Promise<void> {
    await this.#wait(this.#prng.between(0, 3_000))
    this.#phone.simulation.trace('run', 'FAULT the line gets slower still')
    this.#phone.throttle(this.#prng.pick([16, 32]))
    await this.#wait(this.#prng.between(1_000, 6_000))
    this.#phone.throttle(kbit)
  }

  #add(page: SimPage): void {
    const text = `backlog ${this.#texts.length}`.padEnd(TEXT_LENGTH, '.')
    this.#texts.push(text)
    this.#phone.submit(page, { type: 'add', after: END, text })
  }

  get #page(): SimPage | undefined {
    return this.#phone.machine.pages[0]
  }

  /** True if the page's agreed list has every edit, once and in order. */
  #hasAll(page: SimPage | undefined): boolean {
    const items = page?.client?.replica.agreed.view().items.filter(({ text }) => text.startsWith('backlog ')) ?? []
    return items.length === this.#texts.length && items.every(({ text }, k) => text === this.#texts[k])
  }

  async #expect(invariant: string, what: string, isDone: () => boolean): Promise<void> {
    await this.#wait(WITHIN, isDone)
    if (!isDone()) this.#phone.simulation.fail(invariant, `${what}: ${JSON.stringify(this.#page?.client?.status)}`)
    await this.#wait(0)
  }

  async #wait(duration: Millis, isDone: () => boolean = () => false): Promise<void> {
    const { simulation } = this.#phone
    const end = simulation.now + duration
    simulation.after(0, () => simulation.answered())
    while (simulation.violation === null && simulation.now < end && !isDone()) {
      await simulation.run(Math.min(simulation.now + POLL, end))
    }
    const { violation } = simulation
    if (violation !== null) throw new Violated(`${violation.invariant}: ${violation.detail}`)
  }
}
