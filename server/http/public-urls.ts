/** The addresses at which this computer and other devices reach the server. */
import { execFileSync } from 'node:child_process'
import type { IncomingMessage } from 'node:http'
import { isIP } from 'node:net'
import { hostname, networkInterfaces, type NetworkInterfaceInfo } from 'node:os'

/** Networks of containers, virtual machines and tunnels, by the names that their programs give them. Other devices cannot reach them. */
const VIRTUAL =
  /^(?:docker|podman|br-|cni|cali|flannel|kube|lxc|lxd|incus|veth|virbr|vnet|vmnet|vmenet|vboxnet|bridge\d{3}|tun|tap|utun|wg|tailscale|zt|feth)|virtualbox|vmware|vethernet|hyper-v|wsl|tailscale|zerotier|wireguard|openvpn|loopback/i
/** The same by the first half of the hardware address, for Windows, where people rename networks: VirtualBox, VMware, Hyper-V, Docker. */
const VIRTUAL_HARDWARE = /^(?:0a:00:27|00:50:56|00:15:5d|02:42)/

/** The name that the computer has in its network. On macOS it differs from the host name. */
function networkName(): string {
  if (process.platform !== 'darwin') return hostname()
  try {
    return execFileSync('scutil', ['--get', 'LocalHostName'], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] }).trim()
  } catch {
    return hostname()
  }
}

/** `<computer>.local`, which stays the same when the router assigns another address. Null if the computer's name is not valid for this. */
export function localName(computer = networkName()): string | null {
  const name = computer.split('.')[0]!.toLowerCase()
  return /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/.test(name) && name !== 'localhost' ? `${name}.local` : null
}

interface Outside {
  readonly host: string | undefined
  readonly publicUrl: string | undefined
  readonly port: number
  readonly httpsPort: number | null
}

/** Where other devices can open the page, the best address first. Ask again each time, because the computer may have changed networks. */
export function addressesOutside({ host, publicUrl, port, httpsPort }: Outside): readonly string[] {
  if (publicUrl !== undefined) return [publicUrl]
  return hostsOutside(host).map((name) => (httpsPort === null ? `http://${name}:${port}/` : `https://${name}:${httpsPort}/`))
}

const isEverywhere = (host: string | undefined): boolean => host === undefined || host === '0.0.0.0' || host === '::'
const inUrl = (host: string): string => (isIP(host) === 6 ? `[${host}]` : host)

/** Where this computer opens the page: as localhost if possible, the only secure context without a certificate. */
export function addressHere({ host, port }: Pick<Outside, 'host' | 'port'>): string {
  return `http://${host === undefined || isEverywhere(host) ? 'localhost' : inUrl(host)}:${port}/`
}

/** The name comes first. If the server listens on one address, only that one. Empty if only this computer can reach it. */
function hostsOutside(host: string | undefined): readonly string[] {
  if (host === undefined || isEverywhere(host)) {
    const name = localName()
    return [...(name === null ? [] : [name]), ...reachable(interfaces())]
  }
  return isLoopback(host) || host === 'localhost' ? [] : [inUrl(host)]
}

type Interfaces = Readonly<Record<string, readonly NetworkInterfaceInfo[] | undefined>>

/** Some systems do not tell an ordinary program. */
function interfaces(): Interfaces {
  try {
    return networkInterfaces()
  } catch {
    return {}
  }
}

/** The IPv4 addresses that other devices may reach, the most likely first. In a virtual machine, all hardware is virtual. */
export function reachable(networks: Interfaces): readonly string[] {
  const found = Object.entries(networks)
    .flatMap(([name, own = []]) => (VIRTUAL.test(name) ? [] : own))
    .filter(({ family, internal }) => family === 'IPv4' && !internal)
  const rank = ({ address, mac }: NetworkInterfaceInfo): number =>
    Number(VIRTUAL_HARDWARE.test(mac)) + 2 * Number(address.startsWith('169.254.'))
  return found.toSorted((a, b) => rank(a) - rank(b)).map(({ address }) => address)
}

/**
 * True if the request comes from a page that was opened on this computer, by one of its own names. False for requests through a proxy on
 * this computer, and for other sites whose name was made to point here.
 */
export function isFromHere({ socket, headers }: IncomingMessage): boolean {
  const { localPort, remoteAddress = '' } = socket
  const own = Object.values(interfaces()).flatMap((networks = []) => networks.map(({ address }) => address))
  const address = remoteAddress.replace(/^::ffff:/, '')
  if (!isLoopback(address) && !own.includes(address)) return false
  const [, name, port = 'encrypted' in socket ? '443' : '80'] = /^(\[[\da-f:]+\]|[^:]+)(?::(\d+))?$/i.exec(headers.host ?? '') ?? []
  if (name === undefined || Number(port) !== localPort) return false
  const host = name.toLowerCase()
  return !isPassedOn(headers) && (host === 'localhost' || isLoopback(host) || host === localName() || own.map(inUrl).includes(host))
}

/**
 * Many proxies say for whom they ask. The others are recognised by `Connection`, which is meant for the next server only: every browser
 * asks to keep the connection, and proxies replace that by a wish of their own (RFC 9110, 7.6.1).
 */
function isPassedOn(headers: IncomingMessage['headers']): boolean {
  const names = Object.keys(headers)
  return (
    headers.connection?.toLowerCase() !== 'keep-alive' || names.some((name) => /^(?:x-forwarded-.*|x-real-ip|forwarded|via)$/.test(name))
  )
}

const isLoopback = (address: string): boolean => /^(?:::ffff:)?127\.|^::1$|^\[::1\]$/.test(address)
