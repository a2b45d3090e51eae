// Runs child programs. Each has its own process group, so that none is left over when this process is stopped or a time
// limit is reached.
import { spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { constants } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

export const ROOT = fileURLToPath(new URL('..', import.meta.url))

const GRACE_MS = 5_000
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP']
const running = new Set()
const windows = process.platform === 'win32'
/** The signal that is stopping this process, or null. */
let stoppedBy = null

/** The command line of a program from an installed package. Runs its JavaScript directly, without a shell. */
export function tool(name, args, packageName = name) {
  const folder = join(ROOT, 'node_modules', packageName)
  const { bin } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
  return [process.execPath, join(folder, typeof bin === 'string' ? bin : bin[name]), ...args]
}

/**
 * Runs a program until it exits. `capture` returns its output instead of printing it, and also passes each chunk to
 * `onOutput`. After `limitMs` its whole process group is killed. Never throws; a
 * program that cannot be started has code 127.
 */
export function run([command, ...args], { env = {}, capture = false, onOutput, limitMs, shell = false } = {}) {
  const startedAt = performance.now()
  const child = spawn(command, args, {
    cwd: ROOT,
    env: { ...process.env, ...env },
    stdio: ['ignore', capture ? 'pipe' : 'inherit', capture ? 'pipe' : 'inherit'],
    detached: !windows,
    shell,
  })
  watch(child)
  const chunks = []
  for (const stream of [child.stdout, child.stderr]) {
    stream?.on('data', (chunk) => {
      chunks.push(chunk)
      onOutput?.(chunk)
    })
  }

  return new Promise((resolve) => {
    let late = false
    const limit = limitMs === undefined ? undefined : setTimeout(() => ((late = true), end(child)), limitMs)
    const done = (code) => {
      clearTimeout(limit)
      forget(child)
      // After a signal, the caller must neither report a failure nor start its next step.
      if (stoppedBy !== null) {
        if (running.size === 0) exitAsStopped()
        return
      }
      resolve({
        code,
        late,
        output: Buffer.concat(chunks).toString('utf8'),
        seconds: (performance.now() - startedAt) / 1_000,
      })
    }
    child.once('error', (error) => (chunks.push(Buffer.from(`${command}: ${error.message}\n`)), done(127)))
    // A grandchild may keep the pipes open, so a captured program ends when its pipes close.
    child.once('close', (code, signal) => done(code ?? 128 + constants.signals[signal]))
  })
}

/** Runs jobs, `width` at a time, and returns their results in the order of the jobs. */
export async function inParallel(jobs, width) {
  const results = []
  let next = 0
  const worker = async () => {
    while (next < jobs.length) {
      const mine = next++
      results[mine] = await jobs[mine]()
    }
  }
  await Promise.all(Array.from({ length: width }, worker))
  return results
}

function end(child) {
  signal(child, 'SIGTERM')
  setTimeout(() => signal(child, 'SIGKILL'), GRACE_MS).unref()
}

function signal(child, name) {
  try {
    if (windows) child.kill(name)
    else process.kill(-child.pid, name)
  } catch {
    // The process has already ended.
  }
}

function watch(child) {
  running.add(child)
  if (running.size === 1) for (const name of SIGNALS) process.on(name, stop)
}

/** Handles signals only while a child is running, and leaves them to other code afterwards. */
function forget(child) {
  running.delete(child)
  if (running.size === 0) for (const name of SIGNALS) process.off(name, stop)
}

/** Waits for the children, because `npm ci` would otherwise go on changing node_modules under the next command. */
function stop(name) {
  stoppedBy = name
  for (const child of running) end(child)
  // A process that has left the group can keep a child's pipes open.
  setTimeout(exitAsStopped, 2 * GRACE_MS)
}

function exitAsStopped() {
  process.exit(128 + constants.signals[stoppedBy])
}
