/** A page with the adapters and contract tests of this folder but without the application. tests/e2e controls it. */
import { type Buckets } from '../../../client/storage/buckets.ts'
import { journalDisk } from '../../../client/storage/journal.ts'
import { pageSources, TabClock } from '../../../shared/adapters/clock.ts'
import { WebLocks } from '../../../client/tab/locks.ts'
import type { Disk, Journal, Result, SaveError } from '../../../shared/host/ports.ts'
import { clockScenarios } from '../clock.ts'
import { diskScenarios } from '../disk.ts'
import { stored } from '../disk-environment.ts'
import { LocalDocument } from '../locks.ts'
import { outboxScenarios } from '../outbox.ts'
import { registryScenarios } from '../registry.ts'
import { playable, type ContractScenario } from '../scenario.ts'
import { databaseDiskEnvironment, databaseOriginEnvironment } from '../environments.ts'

declare global {
  interface Window {
    contract: typeof contract
    /** Provided by browsers whose quota can be changed from outside. */
    readonly setRoom?: (room: 'tight' | 'ample') => Promise<void>
    /** Provided by tests that need to know what was acknowledged before this page died. */
    readonly acknowledged?: (number: number) => Promise<void>
  }
}

/** The result of a scenario: its title, and the error if it failed. */
export interface Played {
  readonly title: string
  readonly error: string | null
}

export type Place = 'bucket' | 'database'

const buckets = (navigator as { readonly storageBuckets?: Buckets }).storageBuckets ?? null
const bucketsAt = (place: Place): Buckets | null => (place === 'bucket' ? buckets : null)
const diskAt = (place: Place): Disk => journalDisk(indexedDB, bucketsAt(place))
const clock = new TabClock(
  pageSources(() => new Worker(new URL('../../../client/tab/clock-worker.ts', import.meta.url), { type: 'module' })),
)
const journals = new Map<string, Journal>()

const contract = {
  hasBuckets: buckets !== null,
  playDisk: (place: Place) => playAll(diskScenarios, databaseDiskEnvironment(bucketsAt(place), window.setRoom)),
  playRegistry: () => playAll(registryScenarios, databaseOriginEnvironment()),
  playOutbox: () => playAll(outboxScenarios, databaseOriginEnvironment()),
  playClock: () => playAll(clockScenarios, { clock, later: (ms) => new Promise((resolve) => setTimeout(resolve, ms)) }),

  origin: databaseOriginEnvironment().page(),
  locks: new LocalDocument(new WebLocks()),
  clock,

  async create(place: Place, node: string): Promise<boolean> {
    const created = await diskAt(place).create(node, Uint8Array.of(1))
    if (created.ok) journals.set(node, created.value)
    return created.ok
  },
  /** Opens a journal as a host does, adding one record. Returns the numbers of the records, or the error. */
  async open(place: Place, node: string): Promise<Result<readonly number[], string>> {
    let read: readonly number[] = []
    const opened = await diskAt(place).open(node, (records) => {
      read = records.map(({ number }) => number)
      return { ok: true, value: { records: [Uint8Array.of(0)], replace: false } }
    })
    if (!opened.ok) return { ok: false, error: opened.error.type }
    journals.set(node, opened.value.journal)
    return { ok: true, value: read }
  },
  append: (node: string, number: number): Promise<Result<null, SaveError>> =>
    journals.get(node)!.append(number, Uint8Array.of(number % 256)),
  /** Appends records and reports each one that was acknowledged, until this page dies. */
  async pour(node: string, from: number): Promise<string> {
    for (let number = from; ; number++) {
      const saved = await contract.append(node, number)
      if (!saved.ok) return saved.error.type
      void window.acknowledged?.(number)
    }
  },
  async numbers(place: Place, node: string): Promise<readonly number[]> {
    return (await stored({ disk: () => diskAt(place) }, node)).map(({ number }) => number)
  },
  /** How late each of several wakes was, `every` milliseconds apart. */
  async lateness(every: number, count: number): Promise<readonly number[]> {
    const late: number[] = []
    for (let i = 0; i < count; i++) {
      const at = clock.now() + every
      await new Promise<void>((resolve) => clock.wake(at, resolve))
      late.push(clock.now() - at)
    }
    return late
  },
}
window.contract = contract

async function playAll<Environment extends object>(
  scenarios: readonly ContractScenario<Environment>[],
  environment: Environment,
): Promise<readonly Played[]> {
  const played: Played[] = []
  for (const { title, play } of playable(scenarios, environment)) {
    const error = await play(environment).then(
      () => null,
      (error: unknown) => String(error),
    )
    played.push({ title, error })
  }
  return played
}
