/**
 * Starts the server with settings from the environment. Everything else is in server.ts, which tests start in their own
 * process.
 */
import { X509Certificate } from 'node:crypto'
import { join } from 'node:path'
import { maskSecrets } from '../shared/wire/mask-secrets.ts'
import { publicUrls, localName } from './http/public-urls.ts'
import { ownCertificate, type Certificate } from './http/certificate.ts'
import { LevelDbMissing } from './keeper/leveldb/database.ts'
import { isDatabase, nameOf } from './keeper/location.ts'
import { logToStdout, reasonOf } from './log.ts'
import { startServer } from './server.ts'
import { readSettings, type ServerSettings } from './settings.ts'
import { closeOnSignals } from './shutdown.ts'
import { startupWarnings } from './startup-warnings.ts'
import { describeListenError } from './http/listeners.ts'

// LevelDB creates its files with the default mode, and they contain the secrets of share links.
process.umask(0o077)
const settings = readSettings(process.env, join(import.meta.dirname, '../dist'))
if ('wrong' in settings) fail(...settings.wrong)
const { port, host, httpsPort, stunPort } = settings
const https =
  httpsPort === 'off'
    ? undefined
    : { port: httpsPort, ...(settings.certificate ?? (await selfSignedCertificate(settings))) }
if (https !== undefined) logToStdout('certificate', { fingerprint: new X509Certificate(https.cert).fingerprint256 })
const server = await startServer({
  ...settings,
  stun: stunPort === 'off' ? undefined : stunPort,
  https,
  log: logToStdout,
}).catch((error: unknown) =>
  fail(
    `Flotilla cannot start: ${describeListenError(error, { setting: 'PORT', port, host: host && maskSecrets(host) })}.`,
  ),
)
closeOnSignals(() => server.close())

print(...startupWarnings(settings, Date.now(), process.env))
const others = server.addresses().filter((address) => address !== server.here)
if (server.noHttps !== null) {
  print(
    `There is no https: ${describeListenError(server.noHttps, { setting: 'HTTPS_PORT', port: Number(httpsPort), host })}.`,
  )
  if (others.some((address) => address.startsWith('http:'))) {
    print('Phones and other computers can read and edit, but they store nothing.')
  }
}
if (server.noKeeper instanceof LevelDbMissing) {
  print(
    `This server keeps no lists: ${server.noKeeper.message}.`,
    'Everything else works. KEEP=off turns this message off.',
  )
} else if (server.noKeeper !== null) {
  print(`This server keeps no lists: ${nameOf(settings.keep!)} cannot be used (${reasonOf(server.noKeeper)}).`)
  print(`It goes on trying. KEEP can name another ${isDatabase(settings.keep!) ? 'database' : 'folder'}.`)
} else if (settings.keep !== undefined) {
  print(
    `Kept lists and rooms are stored in the ${isDatabase(settings.keep) ? 'database' : 'folder'} ${nameOf(settings.keep)}.`,
  )
}
print('On this computer:', `Flotilla is at ${server.here}`)
if (others.length > 0) print('On phones and other computers:', ...others.map((address) => `Flotilla is at ${address}`))

/**
 * Gets a self-signed certificate. It is stored in a folder if possible, because browsers warn again for each new one.
 */
async function selfSignedCertificate({ certificates, ...outside }: ServerSettings): Promise<Certificate> {
  const name = localName()
  const names = ['localhost', ...(name === null ? [] : [name])]
  if (certificates === 'off') return ownCertificate(null, names)
  return ownCertificate(certificates, names).catch((error: unknown) => {
    print(`The certificate for https cannot be kept in ${certificates} (${String(error)}).`)
    const isForPhones = publicUrls({ ...outside, httpsPort: null }).length > 0
    print(
      `${isForPhones ? 'Phones' : 'Browsers'} will warn again after each restart. CERTIFICATES can name another folder.`,
    )
    return ownCertificate(null, names)
  })
}

function print(...lines: readonly string[]): void {
  for (const line of lines) process.stdout.write(`${line}\n`)
}

function fail(...lines: readonly string[]): never {
  for (const line of lines) process.stderr.write(`${line}\n`)
  process.exit(1)
}
