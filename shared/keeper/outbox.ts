/**
 * The keeper's Outbox adapter. A keeper issues no commands of its own, but it submits those that reconcile another
 * cluster's changes (G7), and they must survive a restart. Commands are stored as `outbox/<room>/<session>/<seq>`;
 * `…/settled` holds the last seq with a known result.
 */
import type { Outbox, OutboxSession } from '../supervisor/ports.ts'
import type { KeyChange, KeyValueStore } from './key-value.ts'

const DIGITS = 12
const SETTLED = 'settled'
const roomPrefix = (room: string): string => `outbox/${room}/`
const sessionPrefix = (room: string, session: string): string => `${roomPrefix(room)}${session}/`

export class KeeperOutbox implements Outbox {
  readonly #storage: KeyValueStore

  constructor(storage: KeyValueStore) {
    this.#storage = storage
  }

  async sessions(room: string): Promise<readonly OutboxSession[]> {
    const found = new Map<
      string,
      { settled: number; commands: { readonly seq: number; readonly command: Uint8Array }[] }
    >()
    for (const [key, value] of await this.#storage.under(roomPrefix(room))) {
      const [session = '', place = ''] = key.split('/')
      const of = found.get(session) ?? { settled: 0, commands: [] }
      found.set(session, of)
      if (place === SETTLED) of.settled = numberIn(value)
      else of.commands.push({ seq: Number(place), command: value })
    }
    return [...found].map(([session, { settled, commands }]) => {
      const left = commands.filter(({ seq }) => seq > settled)
      return { session, settled, last: left.at(-1)?.seq ?? settled, commands: left }
    })
  }

  put(room: string, session: string, seq: number, command: Uint8Array): Promise<void> {
    const key = sessionPrefix(room, session) + String(seq).padStart(DIGITS, '0')
    return this.#storage.write([{ type: 'put', key, value: command.slice() }])
  }

  settle(room: string, session: string, settled: number): Promise<void> {
    const place = sessionPrefix(room, session)
    return this.#storage.serialized(place, async () => {
      const before = await this.#storage.get(place + SETTLED)
      const upTo = Math.max(settled, before === undefined ? 0 : numberIn(before))
      const known = (await this.#storage.keysUnder(place)).filter((key) => key !== SETTLED && Number(key) <= upTo)
      await this.#storage.write([
        { type: 'put', key: place + SETTLED, value: new TextEncoder().encode(String(upTo)) },
        ...known.map((key): KeyChange => ({ type: 'del', key: place + key })),
      ])
    })
  }

  drop(room: string, session: string): Promise<void> {
    const place = sessionPrefix(room, session)
    return this.#storage.serialized(place, async () => {
      const keys = await this.#storage.keysUnder(place)
      await this.#storage.write(keys.map((key) => ({ type: 'del', key: place + key })))
    })
  }
}

/** A damaged number counts as 0. This is safe, because resent commands are still applied only once. */
function numberIn(value: Uint8Array): number {
  const number = Number(new TextDecoder().decode(value))
  return Number.isSafeInteger(number) ? number : 0
}
