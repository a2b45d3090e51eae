/** scripts/run.mjs, through which `npm start` and `npm test` run npm, Vite and Vitest. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { expect, onTestFinished, test } from 'vitest'

/** Like `npm ci`, which finishes its current step before it reacts to a signal. */
const STUBBORN = `process.on('SIGTERM', () => console.log('ignored')); console.log(process.pid); setInterval(() => {}, 1000)`
const PARENT = `
  import { run } from './scripts/run.mjs'
  await run([process.execPath, '-e', ${JSON.stringify(STUBBORN)}])
  console.log('next step')`

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}

test('Ctrl-C ends a child that ignores SIGTERM before the script exits, and runs no further step', async () => {
  const parent = spawn(process.execPath, ['--input-type=module', '-e', PARENT], {
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  let output = ''
  parent.stdout.on('data', (chunk) => (output += chunk))
  await once(parent.stdout, 'data')
  const child = Number(output)
  onTestFinished(() => {
    if (isRunning(child)) process.kill(child, 'SIGKILL')
  })

  const [exited, closed] = [once(parent, 'exit'), once(parent, 'close')]
  parent.kill('SIGINT')
  expect(await exited).toEqual([130, null])
  expect(isRunning(child)).toBe(false)
  await closed
  expect(output).toBe(`${child}\nignored\n`)
})
