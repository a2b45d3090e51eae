/** Hosts an app as a hosting platform does: its server with a shell command, which needs POSIX, or only its files. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import sirv from 'sirv'
import { onTestFinished, vi } from 'vitest'
import { freePort } from '../support/free-port.ts'

/** The environment without the variables of this test run, such as VITEST and NODE_ENV. */
export const userEnv = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(?:VITEST|NODE_ENV$|TEST$)/.test(name)),
)

/** Runs the command with a free port in PORT until the test ends. Returns the app's address once it answers. */
export async function startApp(folder: string, command: string): Promise<string> {
  const port = await freePort()
  const env = { ...userEnv, PORT: String(port) }
  // A process group of its own, because killing npm would leave its child running.
  const app = spawn(command, { cwd: folder, env, shell: true, detached: true, stdio: ['pipe', 'ignore', 'inherit'] })
  onTestFinished(() => {
    if (app.exitCode === null) process.kill(-app.pid!, 'SIGKILL')
  })
  const address = `http://localhost:${port}/`
  await vi.waitFor(() => fetch(address, { method: 'HEAD' }), { timeout: 60_000, interval: 200 })
  return address
}

/** Serves a folder without signaling until the test ends. Returns its address. */
export async function startStaticHost(folder: string): Promise<string> {
  // With `dev`, sirv also finds files that are written later.
  const http = createServer(sirv(folder, { dev: true })).listen(0)
  onTestFinished(() => void http.close())
  await once(http, 'listening')
  return `http://localhost:${(http.address() as AddressInfo).port}/`
}
