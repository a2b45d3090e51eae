/** Runs nginx or Caddy in front of a local server, with the configuration from docs/running.md and server/deploy. */
import { spawn } from 'node:child_process'
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ownCertificate } from '../../server/http/certificate.ts'
import { findProgram } from './programs.ts'

const ROOT = join(import.meta.dirname, '../..')

interface ProxyOptions {
  /** The public URL that users open. */
  readonly url: URL
  /** Where the server listens. */
  readonly port: number
  /** A command prefix for the proxy, for example one that enters a network namespace. */
  readonly within?: readonly string[]
  /** The address range of a CDN in front of the proxy. */
  readonly cdn?: string
}

/** Starts a reverse proxy, and returns a function that stops it. */
export type StartProxy = (front: ProxyOptions) => Promise<() => Promise<void>>

export const startNginx: StartProxy = async ({ url, port, within, cdn }) => {
  const home = newHome()
  const block = documented('location').replace(
    '\n',
    `\n${cdn === undefined ? '' : documented('set_real_ip_from', cdn)}`,
  )
  const location = block
    .replace('location /lists/', `location ${url.pathname}`)
    .replace('127.0.0.1:3000', `127.0.0.1:${port}`)
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi']
    .map((name) => `${name}_temp_path ${home}/${name};`)
    .join('\n')
  let listen = `listen ${url.port};`
  if (url.protocol === 'https:') {
    await ownCertificate(home, [url.hostname])
    listen = `listen ${url.port || 443} ssl;\nssl_certificate ${home}/https.pem;\nssl_certificate_key ${home}/https.pem;`
  }
  const http = `http {\naccess_log off;\n${temporary}\nserver {\n${listen}\n${location}}\n}`
  writeFileSync(join(home, 'nginx.conf'), `daemon off;\npid ${home}/pid;\nerror_log stderr notice;\nevents {}\n${http}`)
  return run(
    [...(within ?? []), findProgram('nginx')!, '-e', 'stderr', '-p', home, '-c', join(home, 'nginx.conf')],
    home,
    /start worker process/,
  )
}

/** For https, Caddy issues the certificate from its own local certificate authority. */
export const startCaddy: StartProxy = async ({ url, port, within, cdn }) => {
  const home = newHome()
  const site = readFileSync(join(ROOT, 'server/deploy/Caddyfile'), 'utf8')
    .replace(/reverse_proxy .*/, (line) => (cdn === undefined ? line : documented('reverse_proxy', cdn)))
    .replace('flotilla:3000', `127.0.0.1:${port}`)
  const file = join(home, 'Caddyfile')
  writeFileSync(file, `{\nadmin off\nlocal_certs\n}\n${site}`)
  const isHttps = url.protocol === 'https:'
  // With an empty PATH, Caddy cannot run the tools that would add its authority to this computer's trust store.
  const settings = [
    `DOMAIN=${isHttps ? url.hostname : url.origin}`,
    `PATH=${home}`,
    `HOME=${home}`,
    `XDG_DATA_HOME=${home}`,
    `XDG_CONFIG_HOME=${home}`,
  ]
  return run(
    [...(within ?? []), 'env', ...settings, findProgram('caddy')!, 'run', '--config', file],
    home,
    isHttps ? /certificate obtained successfully/ : /serving initial configuration/,
  )
}

/** The code block of the server's manual that begins with this directive. */
function documented(directive: string, cdn = ''): string {
  const [, block] = new RegExp(`\`{3}\\w+\\n(${directive} [^\`]*)`).exec(
    ['running', 'server-reference'].map((page) => readFileSync(join(ROOT, `docs/${page}.md`), 'utf8')).join('\n'),
  )!
  return block!.replace('203.0.113.0/24', cdn)
}

function newHome(): string {
  const home = mkdtempSync(join(tmpdir(), 'flotilla-proxy-'))
  chmodSync(home, 0o755) // When root starts nginx, its workers run as another user.
  return home
}

/** Starts the proxy, and resolves with a stop function once its stderr matches `ready`. */
function run([program, ...args]: readonly string[], home: string, ready: RegExp): Promise<() => Promise<void>> {
  const child = spawn(program!, args, { stdio: ['ignore', 'ignore', 'pipe'] })
  const exit = new Promise<void>((resolve) => child.once('exit', () => resolve()))
  const end = async (): Promise<void> => {
    child.kill()
    await exit
    rmSync(home, { recursive: true })
  }
  return new Promise((resolve, reject) => {
    let stderr = ''
    child.stderr.on('data', (chunk) => {
      stderr += String(chunk)
      if (ready.test(stderr)) resolve(end)
    })
    void exit.then(() => reject(new Error(`the proxy ended: ${stderr}`)))
  })
}
