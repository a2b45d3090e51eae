/** The memory and processor time of a server process. Linux only. */
import type { ChildProcess } from 'node:child_process'
import { readFileSync } from 'node:fs'

/** Its resident memory, in MB. */
export function memoryOf({ pid }: ChildProcess): number {
  return Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))![1]) / 1_024
}

/** The processor time that it took, in seconds. */
export function processorOf({ pid }: ChildProcess): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]!.split(' ')
  return (Number(fields[11]) + Number(fields[12])) / 100
}
