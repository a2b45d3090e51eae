/** Kills or freezes a whole browser, without `pagehide` and without flushing anything. */
import { execFileSync } from 'node:child_process'
import type { Machine } from './browser.ts'

/**
 * Sends SIGKILL to every process of this machine's browser. Resolves once the browser is gone, with the time of the first signal in ms
 * since the epoch. The profile can be reused.
 */
export async function killMachine({ context, profile }: Machine): Promise<number> {
  const gone = new Promise<void>((resolve) => context.once('close', () => resolve()))
  const at = signalTo(profile, 'SIGKILL')
  await gone
  return at
}

/** Suspends the browser with SIGSTOP until `thawMachine`, as a phone suspends a background browser. */
export function freezeMachine({ profile }: Machine): void {
  signalTo(profile, 'SIGSTOP')
}

export function thawMachine({ profile }: Machine): void {
  signalTo(profile, 'SIGCONT')
}

function signalTo(profile: string, signal: NodeJS.Signals): number {
  const lines = execFileSync('ps', ['-axww', '-o', 'pid=,command='], { encoding: 'utf8', maxBuffer: 64 * 1024 * 1024 }).split('\n')
  const ours = lines.filter((line) => line.includes(`--user-data-dir=${profile}`))
  if (ours.length === 0) throw new Error(`no browser runs on ${profile}`)
  const at = performance.timeOrigin + performance.now()
  // The main process first, so that it cannot clean up after its children.
  for (const line of ours.sort((a, b) => Number(a.includes('--type=')) - Number(b.includes('--type=')))) {
    try {
      process.kill(Number.parseInt(line, 10), signal)
    } catch {
      // The process has already exited with the browser.
    }
  }
  return at
}
