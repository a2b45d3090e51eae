/**
 * Sends the server what a kept room of two browsers sends in play, without encryption or Raft. Real members need more
 * processor time than the server does for them, so 200 such rooms would measure the members.
 */
import { randomBytes } from 'node:crypto'
import type { Settings } from '../../shared/raft/node.ts'
import { ENCRYPTED_TUNING } from '../../shared/keeper/encrypted/keeper-run.ts'
import { BareSocket } from '../support/bare-socket.ts'
import { newId, STORE_TOKEN } from '../support/store-client.ts'

const SETTINGS: Settings = ENCRYPTED_TUNING.settings
const { heartbeat, electionMin, soleVoterPace = electionMin } = SETTINGS
/** That of the measured commit's keeper. */
export const HEARTBEAT_MS = (heartbeat * soleVoterPace) / electionMin

/** The sizes of real signals and records. */
const BYTES = { heartbeat: 87, reply: 84, proposal: 133, entry: 185, commit: 88, record: 280, hint: 117 } as const
const CHECKPOINT_BYTES = 2_048
/** A real holder also holds back with this many barriers in flight (K44b). */
const ROUNDS_MAX = 10

export class ReplayedRoom {
  /** Requests that the server refused, or that ended with the socket. */
  failures = 0
  readonly #holder: BareSocket
  readonly #guest: BareSocket
  readonly #guestTab = newId()
  readonly #keeper = `00000000ffff${randomBytes(8).toString('hex')}`
  #rounds = 0

  private constructor(port: number) {
    this.#holder = new BareSocket(port, {})
    this.#guest = new BareSocket(port, {})
  }

  static async open(port: number): Promise<ReplayedRoom> {
    const room = new ReplayedRoom(port)
    await room.#open()
    if (room.failures > 0) throw new Error('the server refused a replayed room')
    return room
  }

  async heartbeat(): Promise<void> {
    if (this.#rounds < ROUNDS_MAX) await this.#round(BYTES.heartbeat, true)
  }

  /** The guest's proposal, its record, its entry, the commit index, and the record of that index. */
  async move(): Promise<void> {
    await this.#reply(BYTES.proposal)
    await Promise.all([this.#append(BYTES.record), this.#round(BYTES.entry, true), this.#round(BYTES.commit, false)])
    await this.#append(BYTES.hint)
  }

  close(): void {
    this.#holder.close()
    this.#guest.close()
  }

  async #open(): Promise<void> {
    const [room, token, checkpoint] = [newId(), STORE_TOKEN, randomBytes(CHECKPOINT_BYTES)]
    await Promise.all([this.#holder.connected, this.#guest.connected])
    await this.#ask(this.#holder, 'join', { room, tab: newId(), token: newId() })
    await this.#ask(this.#guest, 'join', { room, tab: this.#guestTab, token: newId() })
    await this.#ask(this.#holder, 'store', { type: 'keep', token, markerId: newId(), checkpoint, isRoom: true })
    await this.#ask(this.#holder, 'store', { type: 'acquire', token, keeper: this.#keeper })
  }

  /** One message of the keeper to both members: a barrier for its own tab, and a signal for the other. */
  async #round(size: number, isAnswered: boolean): Promise<void> {
    this.#rounds++
    await Promise.all([
      this.#ask(this.#holder, 'store', { type: 'barrier' }),
      this.#ask(this.#holder, 'store', { type: 'signal', to: this.#guestTab, bytes: randomBytes(size) }),
    ])
    this.#rounds--
    if (isAnswered) await this.#reply(BYTES.reply)
  }

  #reply(size: number): Promise<void> {
    return this.#ask(this.#guest, 'signal', { to: this.#keeper, bytes: randomBytes(size) })
  }

  #append(size: number): Promise<void> {
    const request = { type: 'append', bytes: randomBytes(size), more: false, isCheckpoint: false }
    return this.#ask(this.#holder, 'store', request)
  }

  async #ask(socket: BareSocket, event: string, request: object): Promise<void> {
    const answer = await socket.ask(event, request).catch(() => null)
    if (answer?.['ok'] !== true) this.failures++
  }
}
