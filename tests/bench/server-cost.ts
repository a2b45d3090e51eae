/** The memory and processor time of a server process. Linux only. */
import type { ChildProcess } from 'node:child_process'
import { readFileSync } from 'node:fs'

/** Its resident memory, in MB. */
export const memoryOf = (child: ChildProcess): number => megabytesOf(child, 'VmRSS')

/** Without mapped files such as LevelDB's tables, which the system can drop. */
export const anonymousMemoryOf = (child: ChildProcess): number => megabytesOf(child, 'RssAnon')

function megabytesOf({ pid }: ChildProcess, field: string): number {
  return Number(new RegExp(`${field}:\\s+(\\d+)`).exec(readFileSync(`/proc/${pid}/status`, 'utf8'))![1]) / 1_024
}

/** The processor time that it took, in seconds. */
export function processorOf({ pid }: ChildProcess): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]!.split(' ')
  return (Number(fields[11]) + Number(fields[12])) / 100
}
