/** A tab without a page, in this process: real life, real signaling, storage in memory. */
import { portsInMemory } from '../../shared/adapters/memory-storage.ts'
import { meshInNode } from '../../shared/adapters/headless-mesh.ts'
import { introducedAt } from '../../shared/adapters/signaling-client.ts'
import { newTab } from '../../client/network/lazy-mesh.ts'
import type { Mesh } from '../../shared/mesh/mesh.ts'
import { neverOpens } from '../../shared/adapters/null-channel.ts'
import type { OpenChannel } from '../../shared/mesh/types.ts'
import { bytesOf } from '../../client/tab/encode-command.ts'
import { createList } from '../../client/tab/create-list.ts'
import { systemClock } from '../../shared/adapters/clock.ts'
import { MemoryMachine } from '../../shared/adapters/memory-locks.ts'
import { SETTINGS } from '../../shared/host/settings.ts'
import { openLink, type OpenLink } from '../../shared/supervisor/connect.ts'
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'
import { REPLICA } from '../../shared/limits.ts'
import type { CommandResult } from '../../shared/list/commands.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import type { SignalingRefusal } from '../../shared/signaling.ts'

interface Habits {
  /** Without direct links, everything passes the server. */
  readonly openChannel?: OpenChannel
  /** By default somebody uses each tab for as long as it is open, however slow this computer is. */
  readonly restAfter?: number | undefined
}

/** A browser with its storage. */
export class NodeBrowser {
  readonly clock = systemClock()
  readonly #stored = portsInMemory(this.clock)
  readonly #machine = new MemoryMachine(this.clock)
  readonly #address: string
  readonly #habits: Habits

  constructor(port: number, habits: Habits = { restAfter: Infinity }) {
    this.#address = `http://localhost:${port}/`
    this.#habits = habits
  }

  ports(): SupervisorPorts {
    return { ...this.#stored, locks: this.#machine.open() }
  }

  /** Returns the secret of a new list. */
  async found(...items: readonly string[]): Promise<string> {
    const founded = await createList(
      this.ports(),
      'Camping',
      false,
      items.map((text) => ({ text, done: false })),
    )
    if (!founded.ok) throw new Error(founded.error.type)
    return founded.value
  }

  async open(secret: string): Promise<NodeTab> {
    const { clock } = this
    const { openChannel = neverOpens, restAfter } = this.#habits
    const introduceBy = introducedAt(this.#address, clock)
    const changes = new Set<() => void>()
    const sight = { isSeen: true }
    const opened = await openLink(
      {
        secret,
        ports: this.ports(),
        newTab,
        connect: (tab, keys) => meshInNode(tab, keys, { clock, introduceBy, isInServer: false, openChannel }),
        watch: () => () => {},
        settings: SETTINGS,
        replication: REPLICA,
        build: 'test',
        device: 'phone',
        isSeen: () => sight.isSeen,
      },
      (options) => ListClient.open({ ...options, restAfter }, () => changes.forEach((changed) => changed())),
    )
    return new NodeTab(opened, secret, changes, sight)
  }
}

export class NodeTab {
  readonly client: ListClient
  readonly #mesh: Mesh
  readonly #secret: string
  readonly #changes: Set<() => void>
  readonly #sight: { isSeen: boolean }

  constructor({ client, mesh }: OpenLink<Mesh, ListClient>, secret: string, changes: Set<() => void>, sight: { isSeen: boolean }) {
    this.client = client
    this.#mesh = mesh
    this.#secret = secret
    this.#changes = changes
    this.#sight = sight
  }

  /** See `Mesh.counts`. */
  get counts(): Readonly<Record<string, number>> {
    return this.#mesh.counts
  }

  /** Its items, as the page would show them. */
  get items(): readonly string[] {
    return this.client.replica.agreed.view().items.map(({ text }) => text)
  }

  /** Resolves once it is agreed. */
  add(text: string): Promise<CommandResult> {
    return this.client.submit(bytesOf({ type: 'add', after: null, text }, this.client.replica.level))
  }

  /** Resolves when this holds. Asked after each change. */
  until(isSo: (tab: this) => boolean): Promise<void> {
    return new Promise((resolve) => {
      const look = (): void => {
        if (!isSo(this)) return
        this.#changes.delete(look)
        resolve()
      }
      this.#changes.add(look)
      look()
    })
  }

  /** Asks the server to keep the list, or to forget it. Returns why it does not. */
  async keep(on: boolean, secret = this.#secret): Promise<SignalingRefusal | null> {
    await this.until(({ client }) => client.status.signaling === 'up')
    return this.#mesh.keep({ secret, on })
  }

  hide(): void {
    this.#sight.isSeen = false
    this.client.host.announce()
  }

  close(): void {
    this.client.leave()
  }
}
