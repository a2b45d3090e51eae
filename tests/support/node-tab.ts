/** A tab without a page, in this process: a real client and real signaling, with storage in memory. */
import { portsInMemory } from '../../shared/adapters/memory-storage.ts'
import { openHeadlessMesh } from '../../shared/adapters/headless-mesh.ts'
import { signalingAt } from '../../shared/adapters/signaling-client.ts'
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
import { randomId } from '../../shared/adapters/random-id.ts'
import { withoutSecret } from '../../shared/keeper/encrypted/decisions.ts'
import { LogHolder } from '../../shared/keeper/encrypted/holder.ts'
import { LIST_KEEPER } from '../../shared/keeper/list-member.ts'
import { readRefusal, type KeepFailure, type KeepStatus } from '../../shared/signaling.ts'
import { createSecret } from '../../shared/wire/share-link.ts'

interface NodeBrowserOptions {
  /** Whether Replace link records that the successor is to be kept. */
  readonly isKept?: boolean
  /** Without direct connections, all traffic uses the server relay. */
  readonly openChannel?: OpenChannel
  /** Time until a tab goes idle. The default is never, so that tests do not depend on this computer's speed. */
  readonly restAfter?: number | undefined
}

/** The ways in which a server keeps a list. */
export const KEEP_KINDS = ['readable', 'encrypted'] as const
export type KeepKind = (typeof KEEP_KINDS)[number]

/** A browser with its storage. */
export class NodeBrowser {
  readonly clock = systemClock()
  readonly #stored = portsInMemory(this.clock)
  readonly #machine = new MemoryMachine(this.clock)
  readonly #address: string
  readonly #options: NodeBrowserOptions

  constructor(port: number, habits: NodeBrowserOptions = { restAfter: Infinity }) {
    this.#address = `http://localhost:${port}/`
    this.#options = habits
  }

  ports(): SupervisorPorts {
    return { ...this.#stored, locks: this.#machine.open() }
  }

  /** Creates a list with these items and returns its secret. */
  async createList(...items: readonly string[]): Promise<string> {
    const created = await createList(
      this.ports(),
      'Camping',
      false,
      items.map((text) => ({ text, done: false })),
    )
    if (!created.ok) throw new Error(created.error.type)
    return created.value
  }

  /** `kind` is what the tab's Keep asks for. Every tab runs the keeper of an encrypted list when needed. */
  async open(secret: string, kind: KeepKind = 'readable'): Promise<NodeTab> {
    const { clock } = this
    const { openChannel = neverOpens, restAfter } = this.#options
    const signalingFor = signalingAt(this.#address, clock)
    const changes = new Set<() => void>()
    const visibility = { isSeen: true }
    const link = {
      secret,
      createSecret: () => createSecret(crypto.getRandomValues(new Uint8Array(16))),
      isKept: () => this.#options.isKept === true,
    }
    const opened = await openLink(
      {
        secret,
        ports: this.ports(),
        newTab,
        connect: (tab, keys) =>
          openHeadlessMesh(tab, keys, { clock, signalingFor, hasUnlimitedSignals: false, openChannel }),
        watch: () => () => {},
        settings: SETTINGS,
        replication: REPLICA,
        build: 'test',
        device: 'phone',
        isSeen: () => visibility.isSeen,
      },
      (options, server) =>
        ListClient.open(
          { ...options, restAfter },
          () => changes.forEach((changed) => changed()),
          {},
          { ...link, server },
        ),
    )
    return new NodeTab(opened, secret, changes, visibility, kind)
  }
}

export class NodeTab {
  readonly client: ListClient
  readonly #mesh: Mesh
  readonly #secret: string
  readonly #changes: Set<() => void>
  readonly #visibility: { isSeen: boolean }
  readonly #kind: KeepKind
  readonly holder: LogHolder

  constructor(
    { client, mesh }: OpenLink<Mesh, ListClient>,
    secret: string,
    changes: Set<() => void>,
    visibility: { isSeen: boolean },
    kind: KeepKind,
  ) {
    this.client = client
    this.#mesh = mesh
    this.#secret = secret
    this.#changes = changes
    this.#visibility = visibility
    this.#kind = kind
    this.holder = new LogHolder({
      ...LIST_KEEPER,
      secret,
      tab: client.host.options.tab,
      get channel() {
        return mesh.store!
      },
      clock: client.host.options.clock,
      randomId,
      client,
      server: mesh,
      isVisible: () => visibility.isSeen,
      name: 'the server',
      hasKeeper: () => false,
      changed: () => changes.forEach((changed) => changed()),
    })
    changes.add(() => this.holder.update())
    mesh.onKeepStatus = () => changes.forEach((changed) => changed())
    this.holder.update()
  }

  /** See `Mesh.counts`. */
  get counts(): Readonly<Record<string, number>> {
    return this.#mesh.counts
  }

  get keepStatus(): KeepStatus {
    return this.#mesh.keepStatus
  }

  /** The texts of the agreed items. */
  get items(): readonly string[] {
    return this.client.replica.agreed.view().items.map(({ text }) => text)
  }

  /** Adds an item, and resolves once the command is agreed. */
  add(text: string): Promise<CommandResult> {
    return this.client.submit(bytesOf({ type: 'add', after: null, text }, this.client.replica.level))
  }

  /** Resolves when the condition holds. It is checked now and after each change. */
  until(condition: (tab: this) => boolean): Promise<void> {
    return new Promise((resolve) => {
      const check = (): void => {
        if (!condition(this)) return
        this.#changes.delete(check)
        resolve()
      }
      this.#changes.add(check)
      check()
    })
  }

  /** Asks the keeper to keep or forget the list. Returns the server's refusal, or null on success. */
  async keep(on: boolean, secret = this.#secret, replaces?: string): Promise<KeepFailure | null> {
    await this.until(({ client }) => client.status.signaling === 'up')
    const request = { secret, on, ...(replaces !== undefined && { replaces }) }
    if (this.#kind === 'readable') return this.#mesh.keep(request)
    const answer = await this.#mesh.store!.request(await withoutSecret(request, 'localhost', randomId))
    return answer === null ? 'no-reply' : readRefusal(answer)
  }

  hide(): void {
    this.#visibility.isSeen = false
    this.client.host.announce()
  }

  close(): void {
    this.holder.close()
    this.client.leave()
  }

  /** Disconnects without a farewell, so nobody takes over. */
  crash(): void {
    this.client.host.leave(false)
    this.#mesh.close()
    this.close()
  }
}
