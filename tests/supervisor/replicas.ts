/** Test helper: a list replica that commits commands directly, and can be cloned to simulate two diverging clusters. */
import { ListReplica } from '../../shared/list-client/list-replica.ts'
import { unionOf } from '../../shared/list-client/union-plan.ts'
import type { UnionPlan } from '../../shared/list-client/union-plan.ts'
import { LEVELS, LIMITS, SESSIONS } from '../../shared/limits.ts'
import type { Command, CommandResult } from '../../shared/list/commands.ts'
import type { SessionLimits } from '../../shared/replica/sessions.ts'
import { packCommand } from '../../shared/wire/commands.ts'

export class Copy {
  replica: ListReplica
  #time: number
  readonly #sessions: SessionLimits

  constructor(sessions: SessionLimits = SESSIONS, time = 1_000, level: number = LEVELS.max) {
    this.#sessions = sessions
    this.#time = time
    this.replica = this.#empty()
    this.replica.apply({ index: 1, term: 1, time, body: { type: 'level', level } })
    this.submit('t0_first', 1, { type: 'rename', name: 'Camping' })
  }

  clone(): Copy {
    const copy = new Copy(this.#sessions, this.#time)
    copy.reload(this.replica.snapshot()!)
    return copy
  }

  /** Restarts from a snapshot, as a page that is opened later. */
  reload(snapshot = this.replica.snapshot()!): void {
    this.replica = this.#empty()
    if (!this.replica.restore(snapshot)) throw new Error('a snapshot that cannot be read')
  }

  pass(ms: number): void {
    this.#time += ms
  }

  submit(session: string, seq: number, command: Command, settled = seq - 1): CommandResult | null {
    return this.commit(session, seq, packCommand(command), settled)
  }

  /**
   * Commits a command and returns its result. Null if the client has acknowledged the result, or if there will never be
   * one.
   */
  commit(session: string, seq: number, bytes: Uint8Array, settled = seq - 1): CommandResult | null {
    if (bytes.length > LIMITS.entryBytes || !this.replica.isValid(bytes)) throw new Error('a leader would refuse it')
    const command = { header: { session, seq, settled }, bytes }
    const entry = {
      index: this.replica.lastApplied + 1,
      term: 1,
      time: this.#time++,
      body: { type: 'command', command },
    } as const
    return this.replica.apply(entry)?.result ?? null
  }

  /** Merges the other copy into this one with union commands. Returns the result of the last one. */
  merge(
    other: Copy,
    session: string,
    union: UnionPlan = unionOf(other.replica, this.replica, 0),
  ): CommandResult | null {
    const results = union.commands.map((bytes, at) => this.commit(session, at + 1, bytes))
    return results.at(-1) ?? null
  }

  get texts(): readonly string[] {
    return this.replica.agreed.view().items.map(({ text, done }) => text + (done ? '✓' : ''))
  }

  #empty(): ListReplica {
    return new ListReplica({ levels: LEVELS, checksumEvery: 1_000, sessions: this.#sessions })
  }
}

export const add = (text: string, after: string | null = null): Command => ({ type: 'add', after, text })
