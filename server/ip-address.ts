/** IP addresses: groups connections for rate limits, reads the headers of proxies, and converts addresses to bytes. */
import { isIP } from 'node:net'

/**
 * The client's address in X-Forwarded-For behind this many proxies, each of which appends one entry. Earlier entries
 * are the client's own claims. Null if that entry is no address (`unknown`, or an invented name). It may have a port,
 * quotes, spaces, and brackets around IPv6.
 */
export function forwardedAddress(header: string | readonly string[] | undefined, proxies = 1): string | null {
  const [entry] = [header ?? '']
    .flat()
    .join(',')
    .split(',')
    .map((text) => text.replaceAll(/["\s]/g, ''))
    .filter((text) => text !== '')
    .slice(-proxies)
  if (entry === undefined) return null
  const bare = /^\[([^\]]*)\](?::\w*)?$/.exec(entry)?.[1] ?? /^([\d.]+):\w*$/.exec(entry)?.[1] ?? entry
  return isIP(bare) === 0 ? null : bare
}

export const hasForwardingHeader = (headers: object): boolean =>
  Object.keys(headers).some((name) => /^(?:x-forwarded-.*|x-real-ip|forwarded|via)$/.test(name))

export const isLoopback = (address: string): boolean => /^(?:::ffff:)?127\.|^::1$|^\[::1\]$/.test(address)

/** The key for per-address limits: an IPv4 address, or an IPv6 /64, which usually belongs to one subscriber. */
export function addressKey(address: string): string {
  if (isIP(address) !== 6) return address
  const bytes = addressBytes(address)
  return bytes.length === 4 ? bytes.join('.') : groupsOf(address).slice(0, 4).map(hex).join(':')
}

/** The bytes of a valid address: 4 or 16. An IPv4 address in IPv6 notation has 4. */
export function addressBytes(address: string): readonly number[] {
  if (isIP(address) !== 6) return address.split('.').map(Number)
  const groups = groupsOf(address)
  const isMapped = groups.slice(0, 5).every((group) => group === 0) && groups[5] === 0xffff
  return groups.slice(isMapped ? 6 : 0).flatMap((group) => [group >> 8, group & 0xff])
}

const hex = (group: number): string => group.toString(16)

/** The eight 16-bit groups of a valid IPv6 address. */
function groupsOf(address: string): readonly number[] {
  const text = address
    .split('%')[0]!
    .replace(
      /(\d+)\.(\d+)\.(\d+)\.(\d+)$/,
      (_, a, b, c, d) => `${hex(Number(a) * 256 + Number(b))}:${hex(Number(c) * 256 + Number(d))}`,
    )
  const [before, after] = text.split('::').map((part) => part.split(':').filter((group) => group !== ''))
  const zeros = Array.from({ length: 8 - before!.length - (after?.length ?? 0) }, () => '0')
  return [...before!, ...zeros, ...(after ?? [])].map((group) => Number.parseInt(group, 16))
}
