/** The addresses at which this computer and other devices reach the server. */
import { execFileSync } from 'node:child_process'
import type { IncomingMessage } from 'node:http'
import { isIP } from 'node:net'
import { hostname, networkInterfaces, type NetworkInterfaceInfo } from 'node:os'
import { hasForwardingHeader, isLoopback } from '../ip-address.ts'

/** Default interface names of containers, virtual machines and tunnels. Other devices cannot reach these networks. */
const VIRTUAL =
  /^(?:docker|podman|br-|cni|cali|flannel|kube|lxc|lxd|incus|veth|virbr|vnet|vmnet|vmenet|vboxnet|bridge\d{3}|tun|tap|utun|wg|tailscale|zt|feth)|virtualbox|vmware|vethernet|hyper-v|wsl|tailscale|zerotier|wireguard|openvpn|loopback/i
/** MAC prefixes of VirtualBox, VMware, Hyper-V and Docker. Needed on Windows, where users rename interfaces. */
const VIRTUAL_HARDWARE = /^(?:0a:00:27|00:50:56|00:15:5d|02:42)/

/** The computer's name on the local network. On macOS it differs from the host name. */
function networkName(): string {
  if (process.platform !== 'darwin') return hostname()
  try {
    return execFileSync('scutil', ['--get', 'LocalHostName'], {
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
    }).trim()
  } catch {
    return hostname()
  }
}

/**
 * The mDNS name `<computer>.local`, which stays the same when the router assigns a new address. Null if the computer's
 * name is not a valid label.
 */
export function localName(computer = networkName()): string | null {
  const name = computer.split('.')[0]!.toLowerCase()
  return /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/.test(name) && name !== 'localhost' ? `${name}.local` : null
}

interface ListenAddress {
  readonly host: string | undefined
  readonly publicUrl: string | undefined
  readonly port: number
  readonly httpsPort: number | null
}

/**
 * The URLs at which other devices can open the page, best first. Do not cache the result: the computer may change
 * networks.
 */
export function publicUrls({ host, publicUrl, port, httpsPort }: ListenAddress): readonly string[] {
  if (publicUrl !== undefined) return [publicUrl]
  return publicHosts(host).map((name) =>
    httpsPort === null ? `http://${name}:${port}/` : `https://${name}:${httpsPort}/`,
  )
}

const isWildcard = (host: string | undefined): boolean => host === undefined || host === '0.0.0.0' || host === '::'
const inUrl = (host: string): string => (isIP(host) === 6 ? `[${host}]` : host)

/** The URL for this computer. Prefers localhost, the only secure context without a certificate. */
export function localUrl({ host, port }: Pick<ListenAddress, 'host' | 'port'>): string {
  return `http://${host === undefined || isWildcard(host) ? 'localhost' : inUrl(host)}:${port}/`
}

/**
 * Hosts that other devices can use, the mDNS name first. If the server listens on one address, only that one. Empty if
 * it listens on loopback only.
 */
function publicHosts(host: string | undefined): readonly string[] {
  if (host === undefined || isWildcard(host)) {
    const name = localName()
    return [...(name === null ? [] : [name]), ...reachable(interfaces())]
  }
  return isLoopback(host) || host === 'localhost' ? [] : [inUrl(host)]
}

type Interfaces = Readonly<Record<string, readonly NetworkInterfaceInfo[] | undefined>>

/** Some systems deny unprivileged programs the list of network interfaces. */
function interfaces(): Interfaces {
  try {
    return networkInterfaces()
  } catch {
    return {}
  }
}

/**
 * The IPv4 addresses that other devices may reach, the most likely first. Virtual MACs only lower the rank, because
 * inside a virtual machine every MAC is virtual.
 */
export function reachable(networks: Interfaces): readonly string[] {
  const found = Object.entries(networks)
    .flatMap(([name, own = []]) => (VIRTUAL.test(name) ? [] : own))
    .filter(({ family, internal }) => family === 'IPv4' && !internal)
  const rank = ({ address, mac }: NetworkInterfaceInfo): number =>
    Number(VIRTUAL_HARDWARE.test(mac)) + 2 * Number(address.startsWith('169.254.'))
  return found.toSorted((a, b) => rank(a) - rank(b)).map(({ address }) => address)
}

/**
 * True if the request comes from a page that was opened on this computer under one of its own names. False for requests
 * through a local proxy, and for other sites whose name points here (DNS rebinding).
 */
export function isLocalRequest({ socket, headers }: IncomingMessage): boolean {
  const { localPort, remoteAddress = '' } = socket
  const own = Object.values(interfaces()).flatMap((networks = []) => networks.map(({ address }) => address))
  const address = remoteAddress.replace(/^::ffff:/, '')
  if (!isLoopback(address) && !own.includes(address)) return false
  const [, name, port = 'encrypted' in socket ? '443' : '80'] =
    /^(\[[\da-f:]+\]|[^:]+)(?::(\d+))?$/i.exec(headers.host ?? '') ?? []
  if (name === undefined || Number(port) !== localPort) return false
  const host = name.toLowerCase()
  return (
    !isProxied(headers) &&
    (host === 'localhost' || isLoopback(host) || host === localName() || own.map(inUrl).includes(host))
  )
}

/**
 * Many proxies add a forwarding header. The others are recognised by the hop-by-hop `Connection` header: every browser
 * sends `keep-alive`, and proxies replace it with their own value (RFC 9110, 7.6.1).
 */
function isProxied(headers: IncomingMessage['headers']): boolean {
  return headers.connection?.toLowerCase() !== 'keep-alive' || hasForwardingHeader(headers)
}
