/** A list and a room behind one interface, so that a group's script runs on both. */
import type { UntypedRoomOptions } from '../../../library/room/options.ts'
import type { Host } from '../../../shared/host/host.ts'
import type { Millis } from '../../../shared/host/ports.ts'
import { isKeeper } from '../../../shared/mesh/tab-id.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { ConnectedTab } from '../encrypted/connected-tab.ts'
import { EncryptedDeployment } from '../encrypted/deployment.ts'
import type { EncryptedTab } from '../encrypted/tab.ts'
import { Users } from '../encrypted/users.ts'
import type { KeptRoomDeployment } from '../kept-room/deployment.ts'
import { RoomPage } from '../kept-room/room-page.ts'
import { Scenario } from '../kept-room/scenario.ts'
import { SignalMeter } from './signal-meter.ts'

export interface Device {
  readonly tab: ConnectedTab
  readonly host: Host | undefined
  /** The number of agreed items. A room has none until `openRoom` has resolved. */
  readonly items: number
  /** How many other devices it shows. */
  readonly others: number
  /** In a room, the senders of the messages that it has received. */
  readonly senders?: Set<string>
  add(): void
  send?(): void
  /** In a room, replaces the first item. */
  replace?(text: string): void
  /** In a room, adds an item and replaces the first: with this text, or with so many bytes that the leader generates. */
  change?(content: string | number): void
}

export interface GroupApp {
  readonly deployment: EncryptedDeployment | KeptRoomDeployment
  create(): Promise<Device>
  /** Opens the link, by default on a new device, without waiting for the state. */
  open(machine?: SimMachine): Promise<Device>
  /** Rejects if an invariant is violated. */
  wait(duration: Millis): Promise<unknown>
}

/**
 * Puts the devices a round trip of 100 ms apart, with fast disks and ids of the real length. Returns the meter that
 * applies the server's rate limits.
 */
export function useTypicalNetwork({ deployment }: GroupApp): SignalMeter {
  const { simulation, server, profile } = deployment
  // ICE, DTLS and SCTP take four round trips.
  Object.assign(profile.network, { delayMin: 50, delayMax: 50, handshake: [400, 400] })
  Object.assign(profile.disk, { saveMin: 1, saveMax: 1 })
  // Every command carries an id, and every arrival sends all of them to every member.
  const ids = simulation.prng('long ids')
  simulation.randomId = () => Array.from({ length: 32 }, () => ids.below(16).toString(16)).join('')
  return new SignalMeter(simulation, server.accept()!)
}

const ITEM_LENGTH = 36

export function listApp(seed: number, isKept: boolean): GroupApp {
  const deployment = new EncryptedDeployment(seed)
  const users = new Users(deployment)
  const deviceOf = (tab: EncryptedTab): Device => ({
    tab,
    get host() {
      return tab.client.host
    },
    get items() {
      return tab.client.replica.agreed.view().items.length
    },
    get others() {
      return tab.client.host.routes.peers.filter((peer) => !isKeeper(peer.tab)).length
    },
    add: () => void users.add(tab, ITEM_LENGTH),
  })
  return {
    deployment,
    create: async () => deviceOf((await (isKept ? users.start(1) : users.create(1)))[0]!),
    open: async (machine = deployment.newMachine()) => deviceOf(await users.open(machine)),
    wait: (duration) => users.wait(duration),
  }
}

interface Items {
  items: string[]
}

const ROOM = {
  start: { items: [] },
  commands: {
    add: (state: Items, text: string) => state.items.push(text),
    replace: (state: Items, text: string) => void (state.items[0] = text),
    change(state: Items, content: string | number): void {
      const count = state.items.push('')
      state.items[0] = typeof content === 'string' ? content : `${count}`.padEnd(content, '.')
    },
  },
}

export function roomApp(seed: number, isKept: boolean): GroupApp {
  const scenario = new Scenario<Items>(ROOM, seed)
  return {
    deployment: scenario.deployment,
    async create() {
      const player = new Player(scenario, scenario.newBrowser(), { isKept, createsRoom: true })
      await scenario.wait(30_000, () => player.room !== null)
      return player
    },
    open: async (machine = scenario.newBrowser()) => new Player(scenario, machine, { isKept, createsRoom: false }),
    wait: (duration) => scenario.wait(duration),
  }
}

class Player extends RoomPage<Items> implements Device {
  readonly tab = this
  readonly senders = new Set<string>()

  constructor(
    scenario: Scenario<Items>,
    machine: SimMachine,
    { isKept, createsRoom }: { isKept: boolean; createsRoom: boolean },
  ) {
    super(scenario.deployment, scenario.deployment.newPage(machine))
    const options: UntypedRoomOptions = {
      ...(ROOM as unknown as UntypedRoomOptions),
      ...(isKept && { keeper: 'server' }),
      onMessage: (_, from) => void this.senders.add(from),
    }
    this.open(options, createsRoom, () => {})
  }

  get host(): Host | undefined {
    return this.client?.host
  }

  get items(): number {
    return this.room?.state.items.length ?? 0
  }

  get others(): number {
    return this.room?.people.filter(({ isMe }) => !isMe).length ?? 0
  }

  add(): void {
    this.page.deliver(() => void this.room!.do['add']!('.'.repeat(ITEM_LENGTH)))
  }

  replace(text: string): void {
    this.page.deliver(() => void this.room!.do['replace']!(text))
  }

  change(content: string | number): void {
    this.page.deliver(() => void this.room!.do['change']!(content))
  }

  send(): void {
    this.page.deliver(() => this.room!.send('hi'))
  }
}
