/**
 * Simulates separate hosts on this computer: a Linux network namespace for each, on one isolated bridge. Links can be
 * cut, and packets dropped or delayed. Needs root, iproute2 and nftables; delays also need vde2.
 */
import { execFileSync, spawn, type ChildProcess } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { findProgram } from '../support/programs.ts'

const NETWORK = '10.88'
/** The nftables input filter of each host: blocked senders, multicast, and random loss. */
const FAULTS = `table inet faults {
  set deaf { type ipv4_addr; }
  chain groups { }
  chain loss { }
  chain arrives { type filter hook input priority -10; iifname != "eth0" accept; ip saddr @deaf drop; jump groups; jump loss; }
}`

/** Why this computer cannot simulate hosts, or null if it can. Throws if it only lacks a program. */
export function whyNoMachines(): string | null {
  if (process.platform !== 'linux' || process.getuid?.() !== 0) return 'needs root on Linux'
  if (['ip', 'nft'].some((program) => findProgram(program) === null)) throw new Error('Install iproute2 and nftables.')
  const name = `flotilla-probe-${process.pid}`
  try {
    run('ip', 'netns', 'add', name)
    run('ip', 'netns', 'exec', name, 'nft', 'list', 'tables')
    return null
  } catch {
    return 'needs network namespaces'
  } finally {
    try {
      run('ip', 'netns', 'delete', name)
    } catch {
      // The namespace was never created.
    }
  }
}

/** `one`: all hosts share a subnet. `apart`: each host has its own subnet and reaches only the first host. */
export type Layout = 'one' | 'apart'

export class VirtualNetwork {
  readonly layout: Layout
  readonly #prefix = `flotilla-${process.pid}`
  readonly #hosts: readonly string[]
  readonly #delays = new Map<string, { readonly folder: string; readonly processes: readonly ChildProcess[] }>()

  /** The first host has the first address. */
  constructor(hosts: readonly string[], layout: Layout = 'one') {
    this.layout = layout
    this.#hosts = hosts
    run('ip', 'netns', 'add', this.#bridge)
    this.#onBridge('ip', 'link', 'set', 'lo', 'up')
    this.#onBridge('ip', 'link', 'add', 'net', 'type', 'bridge')
    this.#onBridge('ip', 'link', 'set', 'net', 'up')
    for (const host of hosts) this.#connect(host)
  }

  /** True if any host has a delay. `heal` does not remove delays. */
  get isSlow(): boolean {
    return this.#delays.size > 0
  }

  address(host: string): string {
    const number = this.#hosts.indexOf(host) + 1
    return `${this.#subnetOf(number)}.${number}`
  }

  /** The prefix of a command that runs on this host. */
  at(host: string): readonly [string, ...string[]] {
    return ['ip', 'netns', 'exec', `${this.#prefix}-${host}`]
  }

  /** Adds a default route to a gateway that does not exist. */
  gateway(): void {
    for (const host of this.#hosts) this.#on(host, 'ip', 'route', 'replace', 'default', 'via', `${NETWORK}.0.254`)
  }

  unplug(host: string): void {
    this.#onBridge('ip', 'link', 'set', `port-${host}`, 'down')
  }

  plug(host: string): void {
    this.#onBridge('ip', 'link', 'set', `port-${host}`, 'up')
  }

  part(one: string, other: string): void {
    this.blockIncoming(one, other)
    this.blockIncoming(other, one)
  }

  /** Drops all packets that `host` receives from `from`. The other direction is unaffected. */
  blockIncoming(host: string, from: string): void {
    this.#on(host, 'nft', 'add', 'element', 'inet', 'faults', 'deaf', `{ ${this.address(from)} }`)
  }

  /** Blocks multicast, as many company and guest networks do, so that WebRTC's mDNS names do not resolve. */
  dropMulticast(): void {
    for (const host of this.#hosts) {
      this.#on(host, 'nft', 'add', 'rule', 'inet', 'faults', 'groups', 'ip', 'daddr', '224.0.0.0/4', 'drop')
    }
  }

  /** Randomly drops this percentage of all packets. */
  lose(percent: number): void {
    const rule = ['numgen', 'random', 'mod', '100', '<', String(percent), 'drop']
    for (const host of this.#hosts) this.#on(host, 'nft', 'add', 'rule', 'inet', 'faults', 'loss', ...rule)
  }

  /** Ends all faults except delays. */
  heal(): void {
    for (const host of this.#hosts) {
      this.plug(host)
      this.#on(host, 'nft', 'flush', 'set', 'inet', 'faults', 'deaf')
      for (const chain of ['groups', 'loss']) this.#on(host, 'nft', 'flush', 'chain', 'inet', 'faults', chain)
    }
  }

  /** Delays everything between this host and the bridge, in both directions. */
  async delay(host: string, ms: number): Promise<void> {
    const folder = mkdtempSync(join(tmpdir(), 'flotilla-delay-'))
    const socket = join(folder, 'switch')
    for (const end of ['in', 'out']) this.#onBridge('ip', 'tuntap', 'add', `${end}-${host}`, 'mode', 'tap')
    this.#onBridge('ip', 'link', 'add', `slow-${host}`, 'type', 'bridge')
    this.#onBridge('ip', 'link', 'set', `slow-${host}`, 'up')
    this.#onBridge('ip', 'link', 'set', `in-${host}`, 'master', `slow-${host}`, 'up')
    this.#onBridge('ip', 'link', 'set', `out-${host}`, 'master', 'net', 'up')
    const start = (...command: readonly string[]): ChildProcess => {
      const [first, ...rest] = [...this.#inBridge, ...command]
      // Both programs read commands from stdin and exit when it closes.
      return spawn(first!, rest, { stdio: ['pipe', 'ignore', 'ignore'] })
    }
    const hub = start('vde_switch', '--hub', '--tap', `in-${host}`, '--sock', socket)
    await settled()
    const filter = start('wirefilter', '-v', `${socket}:tap://out-${host}`, '-d', `LR${ms}`)
    await settled()
    if (hub.exitCode !== null || filter.exitCode !== null) throw new Error('No delay: is vde2 installed?')
    this.#delays.set(host, { folder, processes: [filter, hub] })
    this.#onBridge('ip', 'link', 'set', `port-${host}`, 'master', `slow-${host}`)
  }

  /** Stops the delays and removes the hosts. All processes on them must have exited. */
  down(): void {
    for (const { folder, processes } of this.#delays.values()) {
      for (const one of processes) one.kill()
      rmSync(folder, { recursive: true, force: true })
    }
    for (const host of this.#hosts) run('ip', 'netns', 'delete', `${this.#prefix}-${host}`)
    run('ip', 'netns', 'delete', this.#bridge)
  }

  get #bridge(): string {
    return `${this.#prefix}-bridge`
  }

  get #inBridge(): readonly string[] {
    return ['ip', 'netns', 'exec', this.#bridge]
  }

  #connect(host: string): void {
    const namespace = `${this.#prefix}-${host}`
    run('ip', 'netns', 'add', namespace)
    this.#on(host, 'sysctl', '-qw', 'net.ipv6.conf.all.disable_ipv6=1') // Otherwise there would be addresses that the faults do not cover.
    this.#on(host, 'ip', 'link', 'set', 'lo', 'up')
    this.#onBridge('ip', 'link', 'add', `port-${host}`, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', namespace)
    this.#onBridge('ip', 'link', 'set', `port-${host}`, 'master', 'net', 'up')
    this.#on(host, 'ip', 'address', 'add', `${this.address(host)}/24`, 'dev', 'eth0')
    this.#on(host, 'ip', 'link', 'set', 'eth0', 'up')
    if (this.layout === 'apart') this.#isolate(host)
    this.#on(host, 'nft', FAULTS)
  }

  /** Isolates a host in its own subnet. The first host joins every subnet but does not route between them. */
  #isolate(host: string): void {
    const [first] = this.#hosts
    const subnets = this.#hosts.slice(1).map((_, i) => this.#subnetOf(i + 2))
    if (host === first) {
      return subnets.forEach((subnet) => this.#on(host, 'ip', 'address', 'add', `${subnet}.1/24`, 'dev', 'eth0'))
    }
    this.#on(
      host,
      'ip',
      'route',
      'add',
      this.address(first!),
      'via',
      `${this.#subnetOf(this.#hosts.indexOf(host) + 1)}.1`,
    )
    return this.#onBridge('bridge', 'link', 'set', 'dev', `port-${host}`, 'isolated', 'on')
  }

  #subnetOf(number: number): string {
    return `${NETWORK}.${this.layout === 'one' || number === 1 ? 0 : number}`
  }

  #on(host: string, ...command: readonly string[]): void {
    run(...this.at(host), ...command)
  }

  #onBridge(...command: readonly string[]): void {
    run('ip', ...this.#inBridge.slice(1), ...command)
  }
}

const settled = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 500))

function run(command: string, ...rest: readonly string[]): void {
  execFileSync(command, rest, { stdio: ['ignore', 'ignore', 'pipe'] })
}
