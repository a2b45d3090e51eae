/** The signaling server with the built page, for end-to-end tests. */
import { execFile, spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { startServer } from '../../server/server.ts'
import { bundledProgram } from './server-bundle.ts'

const ROOT = join(import.meta.dirname, '../..')
/**
 * `PACKED` is the CLI of an installed package, `node_modules/flotilla/scripts/flotilla.mjs`. If it is set, server
 * processes run that instead of the sources.
 */
const PACKED = process.env['PACKED'] ?? ''

export interface Site {
  /** The address of the front page, with a slash at the end. */
  readonly url: string
  close(): Promise<void>
}

/** A server in a separate process, so that it can be killed. */
export interface SiteProcess extends Site {
  /** Kills the server with SIGKILL, so its sockets are not closed gracefully. */
  kill(): Promise<void>
  /** Stops the server if it is running and starts it on the same port. SIGTERM allows a graceful shutdown. */
  restart(how?: 'SIGTERM' | 'SIGKILL'): Promise<void>
  /** Suspends the server with SIGSTOP while `action` runs. It then handles what has arrived in the meantime. */
  whileSuspended(action: () => Promise<void>): Promise<void>
  /** Everything that the server has printed, in all its runs. */
  output(): string
}

/**
 * Starts an in-process server. It serves the page in DIST if that is set, and otherwise builds the page if its sources
 * changed.
 */
export async function serveSite(): Promise<Site> {
  const server = await startServer({ port: 0, stun: 0, dist: await builtPage() })
  return { url: `http://localhost:${server.port}/`, close: () => server.close() }
}

interface Place {
  readonly host: string
  readonly port: number
  /** A command prefix for the server, for example one that enters a network namespace. */
  readonly within: readonly string[]
}

/**
 * Starts the server in a child process. `settings` are the environment variables of docs/server-reference.md. `cli` is the
 * command of an installed package, to run instead of this checkout.
 */
export async function serveSiteProcess(
  settings: Readonly<Record<string, string>> = {},
  { host, port: wanted, within }: Place = { host: 'localhost', port: 0, within: [] },
  cli?: string,
): Promise<SiteProcess> {
  const [dist, serverArgs] = cli === undefined ? [await builtPage()] : ['', [cli]]
  const runs: SpawnedServer[] = []
  const start = async (port: number): Promise<SpawnedServer> => {
    const run = await spawnServer(dist, port, host, within, settings, serverArgs)
    runs.push(run)
    return run
  }
  let { child, port } = await start(wanted)
  const end = async (how: 'SIGTERM' | 'SIGKILL'): Promise<void> => {
    if (child.exitCode !== null || child.signalCode !== null) return
    child.kill(how)
    await once(child, 'exit')
  }
  const kill = (): Promise<void> => end('SIGKILL')
  return {
    url: `http://${host}:${port}/`,
    kill,
    close: kill,
    output: () => runs.map((run) => run.output()).join(''),
    async restart(how = 'SIGKILL') {
      await end(how)
      ;({ child, port } = await start(port))
    },
    async whileSuspended(action) {
      child.kill('SIGSTOP')
      await action().finally(() => child.kill('SIGCONT'))
    },
  }
}

/** Starts a server process with the keeper enabled, in a temporary data folder. */
export async function serveKeeper(
  settings: Readonly<Record<string, string>> = {},
  place?: Place,
): Promise<SiteProcess> {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-'))
  const site = await serveSiteProcess({ KEEP: join(folder, 'lists'), ...settings }, place)
  return {
    ...site,
    async close() {
      await site.close()
      rmSync(folder, { recursive: true })
    },
  }
}

/** A folder with an empty index.html, for tests that never open the page. */
export function emptyPage(): string {
  const folder = mkdtempSync(join(tmpdir(), 'page-'))
  writeFileSync(join(folder, 'index.html'), '')
  return folder
}

interface SpawnedServer {
  readonly child: ChildProcess
  readonly port: number
  /** Its stdout and stderr so far. */
  output(): string
}

/**
 * Spawns the server and resolves once it listens. `within` is a command prefix, and `settings` are the environment
 * variables of docs/server-reference.md. `serverArgs` tell Node which server to run.
 */
export async function spawnServer(
  dist: string,
  port: number,
  host = 'localhost',
  within: readonly string[] = [],
  settings: Readonly<Record<string, string>> = {},
  serverArgs?: readonly string[],
): Promise<SpawnedServer> {
  const [program, ...rest] = [...within, process.execPath, ...(serverArgs ?? (await defaultServerArgs()))]
  const child = spawn(program!, rest, {
    cwd: ROOT,
    env: {
      ...process.env,
      PORT: String(port),
      HOST: host,
      HTTPS_PORT: 'off',
      KEEP: 'off',
      DIST: PACKED === '' ? dist : '',
      ...settings,
    },
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  let stderr = ''
  child.stderr.on('data', (chunk: Buffer) => {
    stderr += String(chunk)
    process.stderr.write(chunk)
  })
  // Not `for await`: leaving such a loop closes the pipe, but the server continues to write.
  return new Promise((resolve, reject) => {
    let stdout = ''
    child.stdout.on('data', (chunk) => {
      stdout += String(chunk)
      const address = /Flotilla is at http:\/\/[^:]+:(\d+)\//.exec(stdout)
      if (address !== null) resolve({ child, port: Number(address[1]), output: () => stdout + stderr })
    })
    child.once('exit', () => reject(new Error(`the server ended before it listened: ${stdout}`)))
  })
}

/** Tests run the bundle, which starts faster. Benchmarks measure the server as `npm start` runs it. */
async function defaultServerArgs(): Promise<readonly string[]> {
  if (PACKED !== '') return [PACKED]
  return process.env['VITEST'] === undefined ? ['server/main.ts'] : [await bundledProgram('main')]
}

export async function builtPage(): Promise<string> {
  const built = process.env['DIST'] ?? ''
  if (built !== '') return built
  await promisify(execFile)(process.execPath, [join(ROOT, 'scripts/build.mjs')], { cwd: ROOT })
  return join(ROOT, 'dist')
}
