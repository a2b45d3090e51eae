/** Grants the logs in a database to this server's tabs, by a compare-and-set of each log's row (K61). */
import { randomUUID } from 'node:crypto'
import type { TabId } from '../../../shared/host/ports.ts'
import type { PeekedPart } from '../../../shared/keeper/encrypted/peek-protocol.ts'
import type { SignalingRefusal } from '../../../shared/signaling.ts'
import { discardUnfinished, PagedLog, peekLog } from '../encrypted/paged-log.ts'
import type { RemoteProbes } from '../encrypted/remote-probes.ts'
import type { ExpiryClock } from '../expiry-clock.ts'
import { HOUR } from '../limits.ts'
import type { HeldLog, LockRequest, LogStorage } from '../store.ts'
import type { Postgres } from './database.ts'
import type { Fence } from './fenced-statements.ts'
import { PostgresPages, type PagesAccess } from './postgres-pages.ts'
import type { RowCache } from './row-cache.ts'
import { INCARNATION, type LogRow } from './schema.ts'

/** Each change of a log's stored size locks its pool's total, so small appends leave it. */
const SIZE_LAG_MAX = 16 * 1024

const GRANT = `
UPDATE flotilla_logs l SET hold = $3, holder = $4, used_at = $5, is_unused = false
FROM (SELECT is_unused FROM flotilla_logs WHERE id = $1 FOR UPDATE) before
WHERE id = $1 AND kind IS NOT NULL AND token_hash = $2 AND (hold IS NULL OR hold = $6)
RETURNING writes, ${INCARNATION} AS incarnation, before.is_unused AS was_unused`
/** If the count of writes differs, this server does not know the log's last record. */
const RELEASE = `
UPDATE flotilla_logs SET hold = NULL, holder = NULL, used_at = $3,
  bytes = CASE WHEN writes = $4 THEN $5 ELSE bytes END, is_unused = (writes = $4 AND $6)
WHERE id = $1 AND hold = $2`
const RELEASE_ALL =
  'UPDATE flotilla_logs SET hold = NULL, holder = NULL, used_at = $3 WHERE id = ANY($1) AND hold = ANY($2)'

interface Grant {
  readonly id: string
  readonly hold: string
  readonly holder: TabId
}

export class PostgresLogs implements LogStorage {
  readonly #database: Postgres
  readonly #access: PagesAccess
  readonly #rows: RowCache
  readonly #probes: RemoteProbes
  readonly #clock: ExpiryClock
  /** This server's grants, by the log's id. */
  readonly #held = new Map<string, Grant>()
  /** The ids of grants that have ended, but that the database may still name. At most two for each log, by its id. */
  readonly #unreleased = new Map<string, readonly string[]>()

  constructor(access: PagesAccess, rows: RowCache, probes: RemoteProbes, clock: ExpiryClock) {
    this.#database = access.database
    this.#access = access
    this.#rows = rows
    this.#probes = probes
    this.#clock = clock
  }

  /** True while the database may name a grant of this server. */
  get hasGrants(): boolean {
    return this.#held.size + this.#unreleased.size > 0
  }

  /** This server's grant of the log, until it is released. */
  grantOf(id: string): Grant | undefined {
    return this.#held.get(id)
  }

  async open(
    id: string,
    { keeper, isHidden = false, preempts }: LockRequest,
    tokenHash: string,
  ): Promise<HeldLog | SignalingRefusal> {
    const { hold = null, holder = null } = (await this.#holdOf(id)) ?? {}
    const ownHolds = (this.#unreleased.get(id) ?? []).filter((own) => own === hold)
    const isElsewhere = hold !== null && ownHolds.length === 0 && preempts !== true
    const isStillHeld = async (): Promise<boolean> => (await this.#holdOf(id))?.hold === hold
    if (isElsewhere && (await this.#probes.ask(id, holder!, isHidden, isStillHeld))) return 'held'
    const grant = { id, hold: randomUUID(), holder: keeper }
    try {
      const [granted] = await this.#database.write<Omit<Fence, 'id' | 'hold'> & { readonly was_unused: boolean }>(
        GRANT,
        id,
        tokenHash,
        grant.hold,
        keeper,
        this.#clock.now(),
        hold,
      )
      if (granted === undefined) return 'held'
      this.#held.set(id, grant)
      return await this.#openPages(grant, { ...granted, id, hold: grant.hold }, granted.was_unused)
    } catch (error) {
      this.#held.delete(id)
      this.#unreleased.set(id, [...ownHolds, grant.hold])
      throw error
    }
  }

  peek(id: string, offset: number, length: number): Promise<PeekedPart> {
    return peekLog(new PostgresPages(this.#access, id, null), id, offset, length)
  }

  async saveRead(id: string): Promise<void> {
    const [stamp, now] = ["UPDATE flotilla_logs SET used_at = $2 WHERE id = $1 AND kind = 'room'", this.#clock.now()]
    if (now - (this.#rows.get(id)?.used_at ?? 0) >= HOUR) await this.#database.write(stamp, id, now)
  }

  async saveUse(): Promise<void> {
    const renew = 'UPDATE flotilla_logs SET used_at = $3 WHERE id = ANY($1) AND hold = ANY($2)'
    const grants = [...this.#held.values()]
    if (grants.length > 0) {
      await this.#database.write(
        renew,
        grants.map(({ id }) => id),
        grants.map(({ hold }) => hold),
        this.#clock.now(),
      )
    }
  }

  /** Frees the logs whose release has failed, so that nobody waits for their holders. */
  async retryReleases(): Promise<void> {
    const sent = new Map(this.#unreleased)
    if (sent.size === 0) return
    await this.#database.write(RELEASE_ALL, [...sent.keys()], [...sent.values()].flat(), this.#clock.now())
    for (const [id, holds] of sent) if (this.#unreleased.get(id) === holds) this.#unreleased.delete(id)
  }

  async #holdOf(id: string): Promise<Pick<LogRow, 'hold' | 'holder'> | undefined> {
    return (await this.#database.query<LogRow>('SELECT hold, holder FROM flotilla_logs WHERE id = $1', id))[0]
  }

  async #openPages(grant: Grant, fence: Fence, wasUnused: boolean): Promise<HeldLog> {
    const { id, hold } = grant
    const pages = new PostgresPages(this.#access, id, fence)
    const log = await PagedLog.open(pages, id)
    let storedSize = log.size
    pages.sizeToStore = () =>
      Math.abs(log.storedBytes - storedSize) < SIZE_LAG_MAX ? null : (storedSize = log.storedBytes)
    return {
      isShared: true,
      wasUnused,
      get storedBytes() {
        return log.storedBytes
      },
      get size() {
        return log.size
      },
      read: (offset, length) => log.read(offset, length),
      append: (parts, maxSize) => log.append(parts, maxSize),
      close: async (isUnused) => {
        // If this fails, the next opening does it.
        if (log.storedBytes !== log.size) await discardUnfinished(pages, id).catch(() => {})
        await this.#database
          .write(RELEASE, id, hold, this.#clock.now(), fence.writes, log.size, isUnused)
          .catch(() => this.#unreleased.set(id, [hold]))
        this.#held.delete(id)
      },
    }
  }
}
