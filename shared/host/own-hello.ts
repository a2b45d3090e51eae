/** The HELLO by which this tab introduces itself to the others. */
import { PROTOCOL, UNION_LEVEL } from '../limits.ts'
import type { Hello, HostedNode } from '../wire/hello.ts'
import type { HostOptions } from './options.ts'
import type { NodeId } from './ports.ts'

type HelloSource = Pick<HostOptions, 'tab' | 'machine' | 'build' | 'votes' | 'person' | 'device' | 'isSeen' | 'asks' | 'shows'> &
  Pick<Hello, 'cluster' | 'late' | 'activity'> & { readonly isLed: boolean }

/** The main node comes first. */
export function ownHello(
  { tab, machine, build, votes, person, cluster, late, device, isSeen, isLed, asks, shows, activity }: HelloSource,
  { level, levels }: HostOptions['replica'],
  running: ReadonlyMap<NodeId, Omit<HostedNode, 'node'>>,
): Hello {
  const hosted = [...running].map(([node, { incarnation, nonce }]) => ({ node, incarnation, nonce }))
  const unites = levels.max >= UNION_LEVEL
  return {
    protocol: PROTOCOL,
    build,
    cluster,
    tab,
    machine,
    person,
    votes,
    levels,
    hosted,
    late,
    device,
    seen: isSeen?.(),
    led: unites ? isLed : undefined,
    asks: asks?.(),
    activity,
    level: unites ? level : undefined,
    shows: shows?.(),
  }
}

/** Why no link is kept to the sender of this HELLO, or null. Builds that can unite two clusters of a list keep links between them. */
export function whyRefused(hello: Hello, own: Hello): 'protocol' | 'another cluster' | null {
  if (hello.protocol.min > PROTOCOL.max || hello.protocol.max < PROTOCOL.min) return 'protocol'
  const isElsewhere = hello.cluster !== null && own.cluster !== null && hello.cluster !== own.cluster
  return isElsewhere && (hello.led === undefined || own.led === undefined) ? 'another cluster' : null
}
