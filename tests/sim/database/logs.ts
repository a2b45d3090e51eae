/** Mirrors the statements of postgres-logs.ts and postgres-pages.ts for one server. */
import { Fenced, type OpenLog } from '../../../server/keeper/encrypted/hold.ts'
import type { LockRequest } from '../../../server/keeper/store.ts'
import type { RemoteProbes } from '../../../server/keeper/encrypted/remote-probes.ts'
import type { Millis } from '../../../shared/host/ports.ts'
import type { AppendRequest } from '../../../shared/keeper/encrypted/protocol.ts'
import type { SignalingRefusal } from '../../../shared/signaling.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import { joined } from '../../keeper/memory-log.ts'
import type { ServerOwner } from '../encrypted/server.ts'
import { passes, type Fence, type HoldId, type Result, type Row, type Statement } from './database.ts'
import { CHECK_EVERY, STATEMENT_TIMEOUT, type ServerProcess } from './process.ts'
import { SharedStatements } from './shared-statements.ts'

const LOG_ID = 'log'

export interface LogSettings {
  readonly maxSize: number
  /** The next append reports a failure. `late`: it reaches the database after its caller has timed out. */
  nextWrite: 'lost' | 'stored' | 'late' | null
}

const LATE_BY: Millis = STATEMENT_TIMEOUT + 500

export class SimLogs {
  /** This server's grant, until it is released. */
  held: HoldId | null = null
  /** The log at this server's last grant. */
  granted: readonly Uint8Array[] = []
  readonly #owner: ServerOwner
  readonly #settings: LogSettings
  readonly #process: ServerProcess
  readonly #probes: RemoteProbes
  readonly #shared: SharedStatements
  readonly #unreleased = new Set<HoldId>()

  constructor(owner: ServerOwner, settings: LogSettings, process: ServerProcess, probes: RemoteProbes, prng: Prng) {
    this.#owner = owner
    this.#settings = settings
    this.#process = process
    this.#probes = probes
    this.#shared = new SharedStatements(process, prng)
  }

  async open({ keeper, isHidden = false, preempts }: LockRequest): Promise<OpenLog | SignalingRefusal> {
    const process = this.#process
    const { hold: before } = await process.read()
    const isElsewhere = before !== null && !this.#unreleased.has(before) && preempts !== true
    const isStillHeld = async (): Promise<boolean> => (await process.read()).hold === before
    if (isElsewhere && (await this.#probes.ask(LOG_ID, before.holder, isHidden, isStillHeld))) return 'held'
    const hold: HoldId = { holder: keeper, displacement: null }
    try {
      const granted = await process.query({
        where: ({ row }) => row.disk.decision?.on === true && (row.hold === null || row.hold === before),
        set: () => ({ hold }),
      })
      if (granted === null) return 'held'
      this.held = hold
      return await this.#openPages({ hold, writes: granted.row.writes, incarnation: granted.incarnation })
    } catch (error) {
      this.held = null
      this.#releaseLater(hold)
      throw error
    }
  }

  async #openPages(fence: Fence): Promise<OpenLog> {
    await this.#discardUnfinished(fence)
    const { records } = (await this.#fenced(fence)).row.disk
    this.granted = records
    let known: Pick<Row, 'disk' | 'unfinished'> = { disk: { decision: null, records }, unfinished: [] }
    return {
      isShared: true,
      size: sizeOf(records),
      maxSize: this.#settings.maxSize,
      read: async (offset, length) =>
        joined((await this.#fenced(fence)).row.disk.records).slice(offset, offset + length),
      append: async (parts) => {
        if (parts.length === 0) {
          if (await this.#shared.check(fence)) return null
          throw new Fenced()
        }
        known = withParts(known, parts)
        if (sizeOf(known.disk.records) > this.#settings.maxSize) return 'too-large'
        await this.#append(fence, parts)
        return null
      },
      close: async () => {
        if (known.unfinished.length > 0) await this.#discardUnfinished(fence).catch(() => {})
        await this.#release(fence.hold)
        this.held = null
      },
    }
  }

  async #append(fence: Fence, parts: readonly AppendRequest[]): Promise<void> {
    const owner = this.#owner
    const failure = this.#settings.nextWrite
    this.#settings.nextWrite = null
    owner.reached('received')
    if (failure === 'lost') throw new Error('connection lost')
    const around = (commit: () => void): void => {
      commit()
      if (parts.some(({ more }) => !more)) owner.appended?.(this.#process.database.row.disk)
      owner.reached('durable')
    }
    await this.#write(fence, { set: (row) => withParts(row, parts), around }, failure === 'late' ? LATE_BY : 0)
    if (failure === 'stored') throw new Error('connection lost')
  }

  async #discardUnfinished(fence: Fence): Promise<void> {
    if ((await this.#fenced(fence)).row.unfinished.length > 0) {
      await this.#write(fence, { set: () => ({ unfinished: [] }) })
    }
  }

  async #write(fence: Fence, change: Omit<Statement, 'where'>, delay: Millis = 0): Promise<void> {
    const set = (row: Row): Partial<Row> => ({ ...change.set!(row), writes: row.writes + 1 })
    const isStored = delay === 0 && (await this.#shared.write(fence, { ...change, set }))
    if (!isStored) await this.#fenced(fence, { ...change, set }, delay)
    fence.writes++
  }

  async #fenced(fence: Fence, change: Omit<Statement, 'where'> = {}, delay: Millis = 0): Promise<Result> {
    const sent = { ...fence }
    const result = await this.#process.query({ ...change, where: (current) => passes(current, sent) }, delay)
    if (result === null) throw new Fenced()
    return result
  }

  #release(hold: HoldId): Promise<void> {
    return this.#process.query({ where: ({ row }) => row.hold === hold, set: () => ({ hold: null }) }).then(
      () => void this.#unreleased.delete(hold),
      () => this.#releaseLater(hold),
    )
  }

  #releaseLater(hold: HoldId): void {
    this.#unreleased.add(hold)
    void this.#process.sleep(CHECK_EVERY).then(() => this.#release(hold))
  }
}

const sizeOf = (records: readonly Uint8Array[]): number => records.reduce((size, { length }) => size + length, 0)

function withParts(
  { disk, unfinished }: Pick<Row, 'disk' | 'unfinished'>,
  parts: readonly AppendRequest[],
): Pick<Row, 'disk' | 'unfinished'> {
  const incomplete = [...unfinished]
  let next = disk
  for (const { bytes, more, isCheckpoint, isUnused = false } of parts) {
    incomplete.push(bytes)
    if (!more) {
      next = { ...next, records: [...(isCheckpoint ? [] : next.records), joined(incomplete.splice(0))], isUnused }
    }
  }
  return { disk: next, unfinished: incomplete }
}
