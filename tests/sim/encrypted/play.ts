/** Two devices that use an encrypted list together, for measuring heartbeats, requests for the log and waiting times. */
import type { Millis } from '../../../shared/host/ports.ts'
import { EncryptedDeployment, FAST } from './deployment.ts'
import type { EncryptedTab } from './tab.ts'
import { Users } from './users.ts'

export interface Network {
  readonly roundTrip?: Millis
  /** In kbit/s, in both directions. */
  readonly bandwidth?: number
  /** How long the server takes to store a record. */
  readonly writeTime?: Millis
}

export class Play {
  readonly users: Users
  readonly holder: EncryptedTab
  readonly other: EncryptedTab
  /** When the other tab has asked for the log. */
  readonly requests: Millis[] = []

  private constructor(users: Users) {
    const { deployment } = users
    this.users = users
    this.holder = deployment.holder!
    this.other = deployment.loaded.find((tab) => tab !== this.holder)!
    const { store } = this.other.socket
    const send = store.request.bind(store)
    store.request = (request) => {
      if ('type' in request && request.type === 'acquire') this.requests.push(deployment.simulation.now)
      return send(request)
    }
  }

  static async start(seed: number, { roundTrip = 100, bandwidth, writeTime = 2 }: Network = {}): Promise<Play> {
    const deployment = new EncryptedDeployment(seed)
    deployment.roundTrip = roundTrip
    const users = new Users(deployment)
    await users.start(2)
    await users.wait(3_000)
    const rate = bandwidth === undefined ? FAST : bandwidth / 8
    for (const { index } of deployment.browsers) Object.assign(deployment.routeOf(index), { up: rate, down: rate })
    deployment.server.writeTime = writeTime
    return new Play(users)
  }

  /** The other tab makes an edit after each pause. */
  async edit(pauses: readonly Millis[]): Promise<void> {
    for (const pause of pauses) {
      await this.users.wait(pause)
      await this.users.agree([this.other])
    }
  }

  /** The keeper's heartbeats in the next two seconds. */
  async heartbeats(): Promise<number> {
    const { clock } = this.holder.page
    const start = clock.now()
    await this.users.wait(2_000)
    const { role } = this.holder.holder.member!.client.host.main!
    return role.name === 'leader' ? role.beats.filter(({ sentAt }) => sentAt > start).length : 0
  }

  /** How long the other tab's edit takes if the holder freezes after this pause. */
  async takeover(pause: Millis): Promise<Millis> {
    await this.users.wait(pause)
    this.holder.page.freeze()
    return this.users.agree([this.other])
  }

  /** The other tab, or both, are closed for this pause. Returns how long the other one's first edit then takes. */
  async reopen(pause: Millis, isAlone: boolean): Promise<Millis> {
    const { users, holder, other } = this
    for (const tab of isAlone ? [other, holder] : [other]) tab.close()
    await users.wait(pause)
    const machine = users.deployment.browsers.find(({ index }) => index === other.page.machine)!
    return users.agree([await users.open(machine)])
  }

  /** How long the holder's Stop takes. */
  async stop(): Promise<Millis> {
    const { simulation, server } = this.users.deployment
    const start = simulation.now
    this.holder.stop()
    await this.users.expect('the server stops keeping the list', () => !server.keeps)
    return simulation.now - start
  }
}
