/** The resources that all processes of a browser have used so far, read from Linux's /proc. */
import { readdirSync, readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'

export interface ResourceUsage {
  /** In seconds of one core. */
  readonly processor: number
  /** Voluntary context switches: how often an idle thread was woken. */
  readonly wakes: number
}

const TICKS_PER_SECOND = 100

export function usageOf(profile: string): ResourceUsage {
  const all = processesOf(profile)
  return {
    processor: sum(all.map(processorOf)),
    wakes: sum(all.map(wakesOf)),
  }
}

/** Browsers count as quiet when they use less than this share of a core for `QUIET_MS`. */
const QUIET_CORES = 0.4
const QUIET_MS = 700
const MAX_QUIET_CHECKS = 15

/** Waits until these browsers are quiet, and returns the processor time that they have used so far, in seconds. */
export async function processorOnceQuiet(profiles: readonly string[]): Promise<number> {
  const used = (): number => sum([...new Set(profiles)].flatMap(processesOf).map(processorOf))
  for (let checks = 0; checks < MAX_QUIET_CHECKS; checks++) {
    const before = used()
    await sleep(QUIET_MS)
    if (used() - before < (QUIET_CORES * QUIET_MS) / 1_000) return before
  }
  return used()
}

function processesOf(profile: string): readonly string[] {
  return readdirSync('/proc').filter(
    (name) => /^\d+$/.test(name) && readOr(`/proc/${name}/cmdline`).includes(`--user-data-dir=${profile}`),
  )
}

/**
 * The process name may contain anything, so fields are counted from the last parenthesis: user and system time are the
 * 12th and 13th.
 */
function processorOf(pid: string): number {
  const stat = readOr(`/proc/${pid}/stat`)
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
  return (Number(fields[11] ?? 0) + Number(fields[12] ?? 0)) / TICKS_PER_SECOND
}

function wakesOf(pid: string): number {
  const threads = readdirSync(`/proc/${pid}/task`)
  return sum(
    threads.map((thread) =>
      Number(/^voluntary_ctxt_switches:\s+(\d+)/m.exec(readOr(`/proc/${pid}/task/${thread}/status`))?.[1] ?? 0),
    ),
  )
}

/** Returns an empty string if the process has exited in the meantime. */
function readOr(path: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return ''
  }
}

const sum = (values: readonly number[]): number => values.reduce((all, value) => all + value, 0)
