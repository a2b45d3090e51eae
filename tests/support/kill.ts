/** Kills or freezes a whole browser, without `pagehide` and without flushing anything. */
import { execFileSync } from 'node:child_process'
import type { Machine } from './browser.ts'

/**
 * Sends SIGKILL to every process of this machine's browser. Resolves once the browser is gone, with the time of the
 * first signal in ms since the epoch. The profile can be reused.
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
  const pids = processesOf(profile)
  if (pids.size === 0) throw new Error(`no browser runs on ${profile}`)
  const at = performance.timeOrigin + performance.now()
  for (const pid of pids) {
    try {
      process.kill(pid, signal)
    } catch {
      // The process has already exited with the browser.
    }
  }
  return at
}

/** The ids of a browser's processes. The main process comes first, so that it cannot clean up after its children. */
function processesOf(profile: string): ReadonlySet<number> {
  const table = execFileSync('ps', ['-axww', '-o', 'pid=,ppid=,command='], {
    encoding: 'utf8',
    maxBuffer: 64 * 1024 * 1024,
  })
  const all = [...table.matchAll(/^ *(\d+) +(\d+) (.*)$/gm)].map(([, pid, parent, command]) => ({
    pid: Number(pid),
    parent: Number(parent),
    command: command!,
  }))
  const named = all.filter(({ command }) => command.includes(`--user-data-dir=${profile}`))
  named.sort((a, b) => Number(a.command.includes('--type=')) - Number(b.command.includes('--type=')))
  const pids = new Set(named.map(({ pid }) => pid))
  // The headless shell's renderers do not name the profile, so add all descendants. The loop also visits the ids that
  // it adds.
  for (const ancestor of pids) {
    for (const { pid, parent } of all) if (parent === ancestor) pids.add(pid)
  }
  return pids
}
