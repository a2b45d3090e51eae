/** Runs Debian's coturn on the signaling server's host, for networks in which only that host is reachable. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import type { VirtualNetwork } from './virtual-network.ts'

const PORT = 3478
const USER = 'flotilla'

/** Returns the settings for the signaling server, and a function that stops coturn. */
export function startTurn(
  network: VirtualNetwork,
  host: string,
  credential: 'right password' | 'wrong password',
): { readonly settings: Readonly<Record<string, string>>; close(): Promise<void> } {
  const address = network.address(host)
  const [program, ...rest] = network.at(host)
  const options = [
    '-n',
    '-L',
    address,
    '-E',
    address,
    '-p',
    String(PORT),
    '-a',
    '-u',
    `${USER}:right password`,
    '-r',
    USER,
  ]
  const quiet = ['--no-cli', '--no-tls', '--no-dtls', '--pidfile', '/dev/null', '--log-file', 'stdout']
  const child = spawn(program, [...rest, 'turnserver', ...options, ...quiet], { stdio: 'ignore' })
  return {
    settings: { TURN_URLS: `turn:${address}:${PORT}`, TURN_USERNAME: USER, TURN_CREDENTIAL: credential },
    async close() {
      if (child.exitCode !== null) return
      child.kill()
      await once(child, 'exit')
    },
  }
}
