/**
 * The `.scene` file format: a title and comments (`#`), and commands (`>`), each followed by its output. Only the
 * commands are interpreted. Playing a scene regenerates the whole file, so a diff shows a change in behaviour.
 */
import type { Message } from '../../shared/raft/messages.ts'
import type { Settings } from '../../shared/raft/node.ts'
import type { NodeId } from '../../shared/raft/types.ts'
import { Cluster } from '../support/cluster.ts'
import type { Filter } from '../support/cluster-network.ts'
import { SceneEnvironment } from './environment.ts'

/** Plays a scene and returns the regenerated file. Throws, naming the command, if one cannot be parsed or executed. */
export function play(scene: string): string {
  const played: string[] = []
  const lines = scene.split('\n').filter((line) => /^(#|>|$)/.test(line))
  const drawn: string[] = []
  let environment: SceneEnvironment | null = null
  for (const line of lines) {
    played.push(line)
    if (!line.startsWith('>')) continue
    const command = line.slice(1).trim()
    try {
      if (environment === null && command.startsWith('draw ')) {
        drawn.push(command.slice('draw '.length))
        continue
      }
      environment ??= drawn.length > 0 ? new SceneEnvironment(Cluster.draw(...drawn)) : null
      if (environment === null) {
        environment = new SceneEnvironment(createCluster(command))
        continue
      }
      run(environment, command)
      const output = environment.take()
      played.push(...(output.length === 0 ? ['  nothing changes'] : output))
    } catch (error) {
      throw new Error(`> ${command}`, { cause: error })
    }
  }
  return `${played.join('\n').trimEnd()}\n`
}

/**
 * `voters n1 n2 n3[, learners n4][, strangers n5][, no pre-vote][, followers commit][, 2 in flight][, 64 bytes][, 3
 * uncommitted][, 9 bytes a chunk][, a tail of 2][, a window of 400]`.
 */
function createCluster(command: string): Cluster {
  const [head = '', ...more] = command.split(/,\s*/)
  const [word, ...voters] = names(head)
  if (word !== 'voters') throw new Error('a scene begins with voters, or draws them')
  const of = (kind: string): readonly NodeId[] =>
    more.filter((part) => part.startsWith(kind)).flatMap((part) => names(part).slice(1))
  const number = (unit: string): number | null => {
    const found = more.find((part) => part.endsWith(unit))
    return found === undefined ? null : Number.parseInt(found, 10)
  }
  const after = (prefix: string): string | undefined =>
    more.find((part) => part.startsWith(prefix))?.slice(prefix.length)
  const [chunk, tail, window] = [number('bytes a chunk'), after('a tail of '), after('a window of ')]
  const [inFlight, bytes, uncommitted] = [number('in flight'), number('bytes'), number('uncommitted')]
  const settings: Partial<Settings> = {
    followerCommit: more.includes('followers commit'),
    ...(more.includes('no pre-vote') ? { preVote: false } : {}),
    ...(inFlight === null ? {} : { appendsInFlight: inFlight }),
    ...(bytes === null ? {} : { appendBytes: bytes }),
    ...(uncommitted === null ? {} : { uncommittedMax: uncommitted }),
    ...(chunk === null ? {} : { chunkBytes: chunk }),
    ...(tail === undefined ? {} : { logTail: Number(tail) }),
    ...(window === undefined ? {} : { windowMin: Number(window) }),
  }
  return Cluster.with(voters, { learners: of('learners'), strangers: of('strangers'), settings })
}

type Handler = (environment: SceneEnvironment, ...parts: readonly string[]) => unknown

/** Command patterns, tried in order. Each handler receives the capture groups. */
const COMMANDS: readonly (readonly [RegExp, Handler])[] = [
  [/^deliver(?: (.+))?$/, (environment, which) => environment.deliver(filter(which))],
  [/^drop(?: (.+))?$/, (environment, which) => environment.drop(filter(which))],
  [/^repeat(?: (.+))?$/, (environment, which) => environment.repeat(filter(which))],
  [/^settle(?: among (.+))?$/, (environment, among) => environment.settle(names(among))],
  [/^cut (.+)$/, ({ cluster }, groups) => cluster.cut(...groups.split('|').map(names))],
  [/^heal$/, ({ cluster }) => cluster.heal()],
  [/^show$/, (environment) => environment.all()],
  [/^(\S+) leads$/, (environment, id) => environment.leads(id)],
  [
    /^(\d+) ms pass(?: at (\d+) ms a way)?$/,
    (environment, ms, latency) => environment.pass(Number(ms), Number(latency ?? 0)),
  ],
  [/^(\d+) ms later$/, ({ cluster }, ms) => cluster.advance(Number(ms))],
  [/^(\S+) times out$/, ({ cluster }, id) => cluster.timeout(id)],
  [/^(\S+) beats$/, ({ cluster }, id) => cluster.heartbeat(id)],
  [/^(\S+) proposes (.+)$/, ({ cluster }, id, texts) => cluster.propose(id, ...names(texts))],
  [/^(\S+) reads$/, (environment, id) => environment.reads(id)],
  [/^(\S+) is slow$/, (environment, id) => environment.slow(id)],
  [/^(\S+) is fast$/, (environment, id) => environment.fast(id)],
  [/^(\S+) saved$/, ({ cluster }, id) => cluster.saved(id)],
  [/^(\S+) crashes$/, ({ cluster }, id) => cluster.crash(id)],
  [/^(\S+) crashes, its save landed$/, ({ cluster }, id) => cluster.crash(id, { landed: true })],
  [/^(\S+) restarts$/, ({ cluster }, id) => cluster.restart(id)],
  [/^(\S+) leaves$/, ({ cluster }, id) => cluster.leave(id)],
  [/^(\S+) takes a snapshot$/, ({ cluster }, id) => cluster.snapshot(id)],
  [/^(\S+) hands over to (\S+)$/, ({ cluster }, id, to) => cluster.transfer(id, to)],
  [
    /^(\S+) sets voters ([^,]+)(?:, learners (.+))?$/,
    ({ cluster }, id, voters, more) => cluster.change(id, names(voters), names(more)),
  ],
]

function run(environment: SceneEnvironment, command: string): void {
  for (const [pattern, handler] of COMMANDS) {
    const found = pattern.exec(command)
    if (found !== null) return void handler(environment, ...found.slice(1))
  }
  throw new Error('unknown command')
}

const names = (text: string | undefined): readonly string[] => text?.split(/\s+/).filter((name) => name !== '') ?? []

/** `n1->n2 AppendEntries`, `->n2`, `n1-> PreVote`: each part is optional. */
function filter(text: string | undefined): Filter {
  const found = /^(?:(\S*)->(\S*))?\s*(\w+)?$/.exec(text ?? '')
  if (found === null) throw new Error(`invalid message filter: ${text}`)
  const [, from, to, kind] = found
  return { ...(from ? { from } : {}), ...(to ? { to } : {}), ...(kind ? kindOf(kind) : {}) }
}

function kindOf(kind: string): Filter {
  const preVote = kind.startsWith('PreVote')
  const type = kind.replace('PreVote', 'RequestVote') as Message['type']
  return type.startsWith('RequestVote') ? { type, preVote } : { type }
}
