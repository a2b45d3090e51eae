/** Starts a private Redis for a test, with the `redis-server` on the PATH. Pass its port to restart it there. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { freePort } from './free-port.ts'
import { findProgram } from './programs.ts'

const PROGRAM = findProgram('redis-server')
export const hasRedis = PROGRAM !== null

export async function startRedis(
  samePort?: number,
  options: readonly string[] = [],
): Promise<{ readonly url: string; readonly port: number; stop(): Promise<void> }> {
  const port = samePort ?? (await freePort())
  const child = spawn(
    PROGRAM!,
    ['--port', String(port), '--bind', '127.0.0.1', '--save', '', '--appendonly', 'no', ...options],
    {
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  )
  await new Promise<void>((resolve) => {
    child.stdout.on('data', (chunk) => String(chunk).includes('Ready to accept connections') && resolve())
  })
  return {
    url: `redis://127.0.0.1:${port}`,
    port,
    async stop() {
      if (child.kill()) await once(child, 'exit')
    },
  }
}
