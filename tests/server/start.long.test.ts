/** Runs `server/main.ts` as a process, and checks its startup output and its shutdown. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { get } from 'node:https'
import { connect, createServer, type AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { expect, test, vi } from 'vitest'
import { ownCertificate } from '../../server/http/certificate.ts'
import { ended, start } from './fixture.ts'
import { isPosix } from '../support/platform.ts'
import { bundledProgram } from '../support/server-bundle.ts'

vi.setConfig({ testTimeout: 60_000 })

/** Starts the server, and returns its output once it is ready or has exited. */
async function started(
  env: Readonly<Record<string, string>>,
): Promise<{ readonly said: string; readonly code: number | null }> {
  const folder = await mkdtemp(join(tmpdir(), 'flotilla-start-'))
  await writeFile(join(folder, 'index.html'), '<!doctype html>')
  ended.push(() => rm(folder, { recursive: true }))
  const child = spawn(process.execPath, [await bundledProgram('main')], {
    cwd: join(import.meta.dirname, '../..'),
    env: { ...process.env, PORT: '0', HTTPS_PORT: '0', STUN_PORT: 'off', DIST: folder, CERTIFICATES: 'off', ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  ended.push(() => child.kill('SIGKILL'))
  let said = ''
  const isReady = new Promise<null>((resolve) => {
    child.stdout.on('data', (chunk) => {
      said += String(chunk)
      if (/^Flotilla is at .*\n(?!.)/m.test(said) && (env['HOST'] === '127.0.0.1' || said.includes('On phones'))) {
        resolve(null)
      }
    })
  })
  const stderr = text(child.stderr)
  const code = await Promise.race([isReady, once(child, 'close').then(([ended]) => Number(ended))])
  return { said: code === null ? said : said + (await stderr), code }
}

async function takenPort(): Promise<number> {
  const taken = createServer().listen(0, '127.0.0.1')
  await once(taken, 'listening')
  ended.push(() => taken.close())
  return (taken.address() as AddressInfo).port
}

test('at startup the server prints separate URLs for this computer and for other devices', async () => {
  const { said } = await started({})
  expect(said).toMatch(
    /^On this computer:\nFlotilla is at http:\/\/localhost:\d+\/\nOn phones and other computers:\nFlotilla is at https:\/\//m,
  )
})

test('on a platform without a LevelDB binary the server names the cause, keeps no lists, and goes on serving', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'flotilla-keep-'))
  ended.push(() => rm(folder, { recursive: true }))
  const { said } = await started({ HOST: '127.0.0.1', KEEP: join(folder, 'lists'), npm_config_platform: 'freebsd' })
  expect(said).toMatch(
    /keeps no lists: LevelDB does not load on this platform \(No native build was found for platform=freebsd/,
  )
  const health = await fetch(`${/^Flotilla is at (.*)$/m.exec(said)![1]}healthz`)
  expect(await health.json()).toMatchObject({ problems: { 'no-keeper': 1 } })
})

test.skipIf(!isPosix)(
  'without a writable home folder the server still serves https, and warns that the certificate is not stored',
  async () => {
    const file = join(await mkdtemp(join(tmpdir(), 'flotilla-home-')), 'file')
    ended.push(() => rm(join(file, '..'), { recursive: true }))
    await writeFile(file, '')
    const { said } = await started({ HOME: file, CERTIFICATES: '' })
    expect(said).toContain(`The certificate for https cannot be kept in ${join(file, '.flotilla')}`)
    const port = Number(/"https":(\d+)/.exec(said)![1])
    const status = new Promise(
      (resolve) => void get({ port, rejectUnauthorized: false }, (answer) => resolve(answer.resume().statusCode)),
    )
    expect(await status).toBe(200)
  },
)

test('the server starts with an expired certificate and an impossible folder, and says so at once', async () => {
  const pem = join(await mkdtemp(join(tmpdir(), 'flotilla-expired-')), 'own.pem')
  ended.push(() => rm(join(pem, '..'), { recursive: true }))
  await writeFile(pem, (await ownCertificate(null, ['localhost'], Date.UTC(2020, 0))).cert)
  const { said, code } = await started({ HOST: '127.0.0.1', TLS_CERT: pem, TLS_KEY: pem, KEEP: join(pem, 'lists') })
  expect(code).toBeNull()
  expect(said).toContain('The certificate in TLS_CERT expired on 2022-03-10')
  expect(said).toContain(`This server keeps no lists: ${join(pem, 'lists')} cannot be used (ENOTDIR`)
})

test('an https port in use is explained at startup, and a public URL that depends on it is not printed', async () => {
  const port = await takenPort()
  const { said } = await started({
    HOST: '127.0.0.1',
    HTTPS_PORT: String(port),
    PUBLIC_URL: `https://lists.example.org:${port}/`,
  })
  expect(said).toContain(`There is no https: another program uses port ${port}. HTTPS_PORT can name another one.\n`)
  expect(said).not.toContain('lists.example.org')
  // No phone can reach 127.0.0.1, so the hint about phones is omitted.
  expect(said).not.toContain('Phones')
})

test('the server exits with a message that names PORT if that port is in use', async () => {
  const port = await takenPort()
  const busy = await started({ HOST: '127.0.0.1', PORT: String(port) })
  expect(busy).toEqual({
    said: expect.stringContaining(`another program uses port ${port}. PORT can name another one.\n`),
    code: 1,
  })
})

test('the server exits and lists all invalid settings at once', async () => {
  const wrong = await started({ PORT: 'x', STUN_URLS: 'stun:a.example?transport=udp' })
  expect(wrong.code).toBe(1)
  expect(wrong.said).toMatch(/^PORT=x: expected .*\nSTUN_URLS=stun:a\.example\?transport=udp: expected .*\n$/)
})

/** Without a timeout, closing a WebSocket waits half a minute for the peer's close frame. */
test(
  'an unresponsive WebSocket client, such as a sleeping phone, does not delay shutdown',
  { timeout: 20_000 },
  async () => {
    const { port, close } = await start()
    const phone = connect(port, 'localhost')
    phone.on('error', () => {})
    const headers = [
      'host: localhost',
      'connection: upgrade',
      'upgrade: websocket',
      'sec-websocket-version: 13',
      `sec-websocket-key: ${'A'.repeat(22)}==`,
    ]
    phone.write(`GET /socket.io/?EIO=4&transport=websocket HTTP/1.1\r\n${headers.join('\r\n')}\r\n\r\n`)
    await once(phone, 'data')
    phone.pause()
    await close()
  },
)
