/** Starts a private PostgreSQL on loopback for a test. As root it runs as `nobody`, because it refuses to run as root. */
import { execFile, spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { chownSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import pg from 'pg'
import { freePort } from './free-port.ts'
import { findProgram } from './programs.ts'

const DEBIAN = '/usr/lib/postgresql'
const INITDB =
  (existsSync(DEBIAN) ? readdirSync(DEBIAN) : [])
    .map((version) => join(DEBIAN, version, 'bin/initdb'))
    .findLast((path) => existsSync(path)) ?? findProgram('initdb')
export const hasPostgres = INITDB !== null

export const PASSWORD = 'pa55/w0rd'
const NOBODY = 65_534
const USER = process.getuid?.() === 0 ? { uid: NOBODY, gid: NOBODY } : {}

const programOf = (name: string): string => join(dirname(INITDB!), name)

export class TestPostgres {
  readonly port: number
  readonly #folder = mkdtempSync(join(tmpdir(), 'flotilla-postgres-'))
  #data = join(this.#folder, 'data')
  #child: ChildProcess | null = null
  #databases = 0
  readonly #settings: readonly string[]

  private constructor(port: number, settings: readonly string[]) {
    this.port = port
    this.#settings = settings
  }

  /** With `tls`, a PEM text of a key and its certificate, the server also accepts TLS. */
  static async start({ tls }: { readonly tls?: string } = {}): Promise<TestPostgres> {
    const settings = tls === undefined ? [] : ['ssl=on', 'ssl_cert_file=../tls.pem', 'ssl_key_file=../tls.pem']
    const postgres = new TestPostgres(await freePort(), settings)
    if (tls !== undefined) {
      writeFileSync(join(postgres.#folder, 'tls.pem'), tls, { mode: 0o600 })
      if ('uid' in USER) chownSync(join(postgres.#folder, 'tls.pem'), NOBODY, NOBODY)
    }
    const passwordFile = join(postgres.#folder, 'password')
    writeFileSync(passwordFile, PASSWORD, { mode: 0o644 })
    if ('uid' in USER) chownSync(postgres.#folder, NOBODY, NOBODY)
    const options = [
      '-U',
      'postgres',
      '-A',
      'password',
      '--pwfile',
      passwordFile,
      '--no-sync',
      '--no-locale',
      '-E',
      'UTF8',
    ]
    await postgres.#run('initdb', '-D', postgres.#data, ...options)
    await postgres.restart()
    return postgres
  }

  addressOf(database: string, user = 'postgres', password = PASSWORD): string {
    return `postgres://${user}:${encodeURIComponent(password)}@127.0.0.1:${this.port}/${database}`
  }

  /** The address of a new, empty database. */
  async newDatabase(): Promise<string> {
    const name = `flotilla${++this.#databases}`
    await query(this.addressOf('postgres'), `CREATE DATABASE ${name}`)
    return this.addressOf(name)
  }

  /** Starts the server after `kill`. Resolves once it accepts connections. */
  async restart(): Promise<void> {
    const options = ['-D', this.#data, '-h', '127.0.0.1', '-p', String(this.port), '-k', '', '-c', 'lc_messages=C']
    options.push(...this.#settings.flatMap((setting) => ['-c', setting]))
    const child = spawn(programOf('postgres'), options, { ...USER, cwd: '/', stdio: ['ignore', 'ignore', 'pipe'] })
    this.#child = child
    await new Promise<void>((resolve, reject) => {
      let output = ''
      child.stderr.on(
        'data',
        (chunk) => (output = output.slice(-2_000) + String(chunk)).includes('ready to accept') && resolve(),
      )
      child.once('exit', () => reject(new Error(`PostgreSQL did not start: ${output}`)))
    })
  }

  /** Ends all its processes without a checkpoint, as in a crash. */
  async kill(): Promise<void> {
    if (this.#child?.kill('SIGQUIT') === true) await once(this.#child, 'exit')
    this.#child = null
  }

  /** Makes the server hang, until the returned function is called. */
  freeze(): () => void {
    const pid = this.#child!.pid!
    process.kill(pid, 'SIGSTOP')
    const backends = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim().split(' ').map(Number)
    for (const backend of backends) process.kill(backend, 'SIGSTOP')
    return () => [...backends, pid].forEach((one) => process.kill(one, 'SIGCONT'))
  }

  /** Copies the running server. The returned function fails over to that copy, which lacks everything since. */
  async standby(): Promise<() => Promise<void>> {
    const copy = join(this.#folder, `standby${++this.#databases}`)
    await this.#run('pg_basebackup', '-d', this.addressOf('postgres'), '-D', copy, '--checkpoint=fast', '--no-sync')
    return async () => {
      await this.kill()
      this.#data = copy
      await this.restart()
    }
  }

  /** The database as text, with all binary values in hexadecimal. */
  dump(address: string): Promise<string> {
    return this.#run('pg_dump', '-d', address)
  }

  async close(): Promise<void> {
    await this.kill()
    rmSync(this.#folder, { recursive: true })
  }

  async #run(program: string, ...args: readonly string[]): Promise<string> {
    const options = { ...USER, cwd: '/', maxBuffer: 2 ** 28, env: { ...process.env, HOME: this.#folder } }
    return (await promisify(execFile)(programOf(program), args, options)).stdout
  }
}

export async function query(address: string, text: string, ...values: unknown[]): Promise<Record<string, unknown>[]> {
  const client = new pg.Client(address)
  await client.connect()
  return (await client.query(text, values).finally(() => client.end())).rows
}
