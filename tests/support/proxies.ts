/** nginx and Caddy before a server on the same machine, configured as docs/running.md and server/deploy say. */
import { spawn } from 'node:child_process'
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ownCertificate } from '../../server/http/certificate.ts'
import { findProgram } from './programs.ts'

const ROOT = join(import.meta.dirname, '../..')

interface Front {
  /** What people open. */
  readonly url: URL
  /** Where the server listens. */
  readonly port: number
  /** A command in which the proxy runs. */
  readonly within?: readonly string[]
}

/** Returns a function that ends the proxy. */
export type StartProxy = (front: Front) => Promise<() => Promise<void>>

export const startNginx: StartProxy = async ({ url, port, within }) => {
  const home = newHome()
  const [, block] = /```nginx\n(.*?)```/s.exec(readFileSync(join(ROOT, 'docs/running.md'), 'utf8'))!
  const location = block!.replace('location /lists/', `location ${url.pathname}`).replace('127.0.0.1:3000', `127.0.0.1:${port}`)
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${home}/${name};`).join('\n')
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

/** For https, its certificate comes from an authority of its own. */
export const startCaddy: StartProxy = async ({ url, port, within }) => {
  const home = newHome()
  const site = readFileSync(join(ROOT, 'server/deploy/Caddyfile'), 'utf8').replace('flotilla:3000', `127.0.0.1:${port}`)
  const file = join(home, 'Caddyfile')
  writeFileSync(file, `{\nadmin off\nlocal_certs\n}\n${site}`)
  const isHttps = url.protocol === 'https:'
  // Without other programs it cannot make this computer trust its authority.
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

function newHome(): string {
  const home = mkdtempSync(join(tmpdir(), 'flotilla-proxy-'))
  chmodSync(home, 0o755) // Started by root, nginx works as another user.
  return home
}

/** Resolves when the proxy says that it is ready. */
function run([program, ...args]: readonly string[], home: string, ready: RegExp): Promise<() => Promise<void>> {
  const child = spawn(program!, args, { stdio: ['ignore', 'ignore', 'pipe'] })
  const exit = new Promise<void>((resolve) => child.once('exit', () => resolve()))
  const end = async (): Promise<void> => {
    child.kill()
    await exit
    rmSync(home, { recursive: true })
  }
  return new Promise((resolve, reject) => {
    let said = ''
    child.stderr.on('data', (chunk) => {
      said += String(chunk)
      if (ready.test(said)) resolve(end)
    })
    void exit.then(() => reject(new Error(`the proxy ended: ${said}`)))
  })
}
