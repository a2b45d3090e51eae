/** The Prometheus metrics behind `GET /metrics`. Only this file uses the Prometheus client. */
import { Counter, Gauge, Registry } from '@prometheus-io/client'
import { PROBLEM_KINDS, type Problems } from '../problems.ts'
import { tabCount, type Rooms } from '../signaling/rooms.ts'

interface KeptUsage {
  readonly count: number
  readonly open: number
  readonly bytes: number
}

export interface MetricSources {
  readonly rooms: Rooms
  /** Event counters by name. The names of refusals begin with `refused:`. */
  readonly counts: () => Readonly<Record<string, number>>
  /** Null if the keeper is disabled on this server. `keeper` is null while the keeper's folder is unusable. */
  readonly service: {
    readonly keeper: { usageOf(pool: 'lists' | 'rooms'): KeptUsage } | null
  } | null
  readonly problems: Problems
  /** How often each failure was logged. */
  readonly failures: ReadonlyMap<string, number>
}

export interface Metrics {
  readonly contentType: string
  text(): Promise<string>
}

/** All values are read from their sources at scrape time. */
export function metricsOf({ rooms, service, problems, failures, ...measured }: MetricSources): Metrics {
  const registry = new Registry()
  const gauge = (name: string, help: string, value: () => number): void => {
    registry.registerMetric(
      new Gauge({
        name,
        help,
        registers: [],
        collect() {
          this.set(value())
        },
      }),
    )
  }
  const counter = (
    name: string,
    help: string,
    values: () => Iterable<readonly [kind: string, value: number]>,
  ): void => {
    registry.registerMetric(
      new Counter({
        name,
        help,
        labelNames: ['kind'],
        registers: [],
        collect() {
          this.reset()
          for (const [kind, value] of values()) this.inc({ kind }, value)
        },
      }),
    )
  }
  gauge('flotilla_rooms', 'Lists that somebody has open', () => rooms.size)
  gauge('flotilla_tabs', 'Tabs that are connected', () => tabCount(rooms))
  if (service !== null) {
    for (const pool of ['lists', 'rooms'] as const) {
      const usage = (field: keyof KeptUsage) => (): number => service.keeper?.usageOf(pool)[field] ?? 0
      gauge(`flotilla_kept_${pool}`, `The ${pool} that this server keeps`, usage('count'))
      gauge(`flotilla_kept_${pool}_open`, `Kept ${pool} that somebody has open`, usage('open'))
      gauge(`flotilla_kept_${pool}_bytes`, `The size of all kept ${pool}`, usage('bytes'))
    }
  }
  const refused = 'refused:'
  counter('flotilla_refusals_total', 'Requests that were refused, by reason', () =>
    Object.entries(measured.counts()).flatMap(([event, count]) =>
      event.startsWith(refused) ? [[event.slice(refused.length), count] as const] : [],
    ),
  )
  counter('flotilla_events_total', 'Connections, introductions, relayed signals and their bytes', () =>
    Object.entries(measured.counts()).filter(([event]) => !event.startsWith(refused)),
  )
  counter('flotilla_failures_total', 'Failures of the keeper and its disk, by log event', () => failures)
  registry.registerMetric(
    new Gauge({
      name: 'flotilla_problems',
      help: 'What is wrong now: 1, or the number of lists concerned',
      labelNames: ['kind'],
      registers: [],
      collect() {
        for (const kind of PROBLEM_KINDS) this.set({ kind }, problems.count(kind))
      },
    }),
  )
  return { contentType: registry.contentType, text: () => registry.metrics() }
}
