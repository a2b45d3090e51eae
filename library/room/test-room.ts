/** Implements `testRoom`: a real replica with a manual clock and a list of people. */
import type { Millis } from '../../shared/host/ports.ts'
import { REPLICA } from '../../shared/limits.ts'
import { decodeUtf8 } from '../../shared/mesh/utf8.ts'
import { sessionName } from '../../shared/replica/session-name.ts'
import { applyAlone } from '../../shared/room/apply-alone.ts'
import { isBranch, plain } from '../../shared/room/draft.ts'
import { errorOf } from '../../shared/room/errors.ts'
import { packCall, readAnswer, readCall } from '../../shared/room/payload.ts'
import { replicationOf, RoomReplica, type Rules } from '../../shared/room/room-replica.ts'
import { dueCommand, handledIn, nextTask, personKey } from '../../shared/room/schedule.ts'
import { encodeMessage, recipientIn } from './messages.ts'
import { checkOptions, type UntypedRoomOptions } from './options.ts'
import { prepareCall } from './prepare-call.ts'
import { Presence } from './presence.ts'
import type { TestRoom, TestRoomOptions } from './test-types.ts'

type Refusal = Parameters<NonNullable<UntypedRoomOptions['onRefused']>>[0]

/** Log time stands still, so this session never expires. */
const SESSION = sessionName(0, 'test')
const DEFAULT_NOW: Millis = Date.UTC(2030, 0, 1)
/** More timers than this at one instant are taken for an endless loop. */
const TASKS_AT_ONCE = 1_000
const OPTION_NAMES: readonly string[] = ['now', 'state', 'upgradeFrom'] satisfies (keyof TestRoomOptions<object>)[]

export function createTestRoom(
  definition: UntypedRoomOptions,
  options: TestRoomOptions<object>,
): TestRoom<object, object, object> {
  checkOptions(definition, 'testRoom')
  const unknown = Object.keys(options).find((name) => !OPTION_NAMES.includes(name))
  if (unknown !== undefined) {
    throw new Error(`testRoom has no option \`${unknown}\`. It has ${OPTION_NAMES.join(', ')}.`)
  }
  const room = new LocalRoom(definition, options)
  const messages: { readonly value: unknown; readonly from: string; readonly recipients: readonly string[] }[] = []
  return {
    get state() {
      return room.replica.agreed as object
    },
    as(id) {
      checkId(id)
      return Object.fromEntries(
        Object.keys(definition.commands).map((name) => [name, (...given: unknown[]) => room.run(id, name, given)]),
      )
    },
    now: () => room.now,
    advance(ms) {
      checkMillis(ms, 'The argument of `advance`')
      room.runTasksUntil(room.now + ms)
    },
    join(id, me = {}) {
      checkId(id)
      room.presences.set(id, new Presence({ ...(room.presences.get(id)?.all ?? definition.me), ...me }))
      room.runTasksUntil(room.now)
      room.reportRefusals(id)
    },
    leave(id) {
      if (!room.presences.delete(id)) throw new Error(`${id} has not joined the room.`)
      room.absent.set(id, [])
      room.runTasksUntil(room.now)
    },
    send(from: string, value: unknown, ...recipient: unknown[]) {
      checkId(from)
      const [json, to] = [decodeUtf8(encodeMessage(value)), recipientIn(recipient)]
      const recipients = [...room.presences.keys()].filter((id) => id !== from && (to === null || id === to))
      messages.push({ value: plain<unknown>(JSON.parse(json), 'message'), from, recipients })
    },
    received: (id) =>
      messages.filter(({ recipients }) => recipients.includes(id)).map(({ value, from }) => [value, from]),
  }
}

/** A room whose only member is its leader, and which applies each command at once. */
class LocalRoom {
  readonly replica: RoomReplica
  readonly presences = new Map<string, Presence>()
  /** The people who have left, each with their commands that were refused since. */
  readonly absent = new Map<string, Refusal[]>()
  now: Millis
  readonly #rules: Rules
  readonly #onRefused: UntypedRoomOptions['onRefused']
  /** What the app threw during the current submission. */
  #thrown: unknown

  constructor(definition: UntypedRoomOptions, { now = DEFAULT_NOW, state, upgradeFrom }: TestRoomOptions<object>) {
    const { version = 1, start, commands, upgrade, timers, onPeople } = definition
    const stored = upgradeFrom ?? { version, state: state ?? start }
    checkMillis(now, '`now`')
    if (
      upgradeFrom !== undefined &&
      !(Number.isInteger(stored.version) && stored.version >= 1 && stored.version < version)
    ) {
      throw new Error(
        `\`upgradeFrom.version\` must be a whole number from 1 that is below the definition's version, ${version}.`,
      )
    }
    const people: Rules['people'] = () =>
      [...this.presences].map(([id, { all }]) => ({ ...all, id })).map((person) => ({ key: personKey(person), person }))
    this.now = now
    const onCommandError = (thrown: unknown): void => void (this.#thrown = thrown)
    const report: Rules['report'] = (_, thrown) => onCommandError(thrown)
    this.#onRefused = typeof definition.onRefused === 'function' ? definition.onRefused : undefined
    this.#rules = {
      version,
      commands,
      upgrade,
      timers: timers as Rules['timers'],
      onPeople,
      people,
      report,
      onCommandError,
      wall: () => this.now,
    }
    const founder = new RoomReplica(replicationOf(stored.version, REPLICA), { ...this.#rules, version: stored.version })
    founder.begin(plain(stored.state, 'start'), 0)
    this.replica = new RoomReplica(replicationOf(version, REPLICA), this.#rules)
    this.replica.restore(founder.snapshot()!)
    if (this.replica.isOutdated) this.#submit(packCall({ name: '', argument: null, by: '', version }))
    this.runTasksUntil(now)
  }

  run(by: string, name: string, given: readonly unknown[]): unknown {
    const { bytes } = prepareCall(this.#rules, name, given, by, this.replica.agreed)
    const refusals = this.#onRefused && this.absent.get(by)
    const handleRefusal =
      refusals && ((error: Error) => void refusals.push({ command: name, argument: readCall(bytes)?.argument, error }))
    const result = this.#submit(bytes, handleRefusal)
    this.runTasksUntil(this.now)
    return result
  }

  reportRefusals(id: string): void {
    const [refusals = [], onRefused] = [this.absent.get(id), this.#onRefused]
    this.absent.delete(id)
    for (const refusal of refusals) onRefused?.(refusal)
  }

  /** If a task throws, the clock stays at its time. */
  runTasksUntil(end: Millis): void {
    let atOnce = 0
    for (let at = this.#nextTaskAt(); at <= end; at = this.#nextTaskAt()) {
      if (at > this.now) [this.now, atOnce] = [at, 0]
      if (++atOnce > TASKS_AT_ONCE) {
        throw new Error(`Timers fired ${TASKS_AT_ONCE} times at once. Is a timer set to the past each time?`)
      }
      this.#submit(dueCommand(this.#rules.version))
    }
    this.now = end
  }

  /** Throws if a timer's function fails. */
  #nextTaskAt(): Millis {
    const errors: Error[] = []
    const { value } = this.replica.leaderExecution.applied()
    const report: Rules['report'] = (message, thrown) => errors.push(withStackOf(thrown, new Error(message)))
    const task = nextTask({ ...this.#rules, report }, value[0], handledIn(value))
    if (errors.length > 0) throw errors[0]
    return task?.at ?? Infinity
  }

  /** Without `handleRefusal`, a refusal is thrown. */
  #submit(bytes: Uint8Array, handleRefusal?: (error: Error) => void): unknown {
    const { replica } = this
    const settled = replica.lastSeq(SESSION)
    this.#thrown = undefined
    applyAlone(replica, { header: { session: SESSION, seq: settled + 1, settled }, bytes })
    // Only the history has an error's fields.
    const recorded = replica.history.records.at(-1)?.answer
    const answer = (recorded && readAnswer(recorded)) ?? replica.resultOf(SESSION, settled + 1)!
    if (answer[0] === 0) return answer[1]
    const error = withStackOf(this.#thrown, errorOf(answer))
    if (handleRefusal === undefined) throw error
    return handleRefusal(error)
  }
}

/**
 * Rethrowing the original would let a test rely on its class, which a real room drops. The frames of `error` are
 * appended, because the original's stack is cut off before the test's line.
 */
function withStackOf(thrown: unknown, error: Error): Error {
  if (isBranch(thrown) && typeof thrown['stack'] === 'string') {
    error.stack = [thrown['stack'], ...(error.stack?.match(/^ +at .*/gm) ?? [])].join('\n')
  }
  return error
}

function checkMillis(ms: Millis, what: string): void {
  if (!Number.isFinite(ms) || ms < 0) throw new Error(`${what} must be a number of milliseconds, 0 or more.`)
}

function checkId(id: string): void {
  if (typeof id !== 'string' || id === '') throw new Error('A person\'s id must be a name, such as "ada".')
}
