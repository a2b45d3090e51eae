/** A tab of an older build on an in-memory network: it sends a HELLO, and records what it gets. */
import type { MemoryNet } from '../../shared/adapters/memory-transport.ts'
import type { Transport } from '../../shared/host/ports.ts'
import { LEVELS } from '../../shared/limits.ts'
import { decodeHello, encodeHello, type Hello } from '../../shared/wire/hello.ts'
import { PROTOCOL } from '../../shared/wire/protocol.ts'

export interface OlderTab {
  readonly transport: Transport
  readonly hellos: Hello[]
  readonly frames: Uint8Array[]
  readonly refusals: string[]
}

/** `fields` replace those of a current list's tab that has only the link. `request` is sent once a link is up. */
export function openOlderTab(net: MemoryNet, fields: Partial<Hello>, request?: Uint8Array): OlderTab {
  const transport = net.open('older')
  const older: OlderTab = { transport, hellos: [], frames: [], refusals: [] }
  const who = { tab: 'older', machine: 'older', person: { id: 'older', name: 'Ben' }, votes: true, late: false }
  const build = { build: 'older', protocol: PROTOCOL, levels: LEVELS }
  transport.setHello(encodeHello({ ...who, ...build, cluster: null, hosted: [], ...fields }))
  transport.listen({
    up(tab, bytes) {
      const hello = decodeHello(bytes)
      if (hello.ok) older.hellos.push(hello.value)
      if (request !== undefined) transport.send(tab, request)
    },
    message: (_, frame) => void older.frames.push(frame),
    refused: (_, reason) => void older.refusals.push(reason),
    hello() {},
    down() {},
    signaling() {},
    left() {},
  })
  return older
}
