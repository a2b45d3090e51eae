/** Tests the warnings about settings that are valid, but fail when a browser first depends on them. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { generate } from 'selfsigned'
import { afterAll, expect, test } from 'vitest'
import { ownCertificate } from '../../server/http/certificate.ts'
import { readSettings } from '../../server/settings.ts'
import { startupWarnings } from '../../server/startup-warnings.ts'

const NOW = Date.UTC(2030, 0, 2)
const folder = mkdtempSync(join(tmpdir(), 'flotilla-warnings-'))
afterAll(() => rmSync(folder, { recursive: true }))
const pem = join(folder, 'own.pem')
writeFileSync(join(folder, 'index.html'), '')
writeFileSync(pem, (await ownCertificate(null, ['lists.example.org'], NOW)).cert)
const TLS = { TLS_CERT: pem, TLS_KEY: pem, HTTPS_PORT: '443' }
const DATABASE_URL = 'postgres://app:secret@db.example/app'
const PUBLIC = { PUBLIC_URL: 'https://lists.example.org/' }

function warnings(env: Readonly<Record<string, string>>, now = NOW, dist = folder): readonly string[] {
  const settings = readSettings(env, dist)
  if ('wrong' in settings) throw new Error(settings.wrong.join())
  return startupWarnings(settings, now, env)
}

test.each([
  ['a page that is not built', () => warnings({}, NOW, join(folder, 'dist')), 'has no index.html'],
  ['an expired certificate', () => warnings(TLS, Date.UTC(2040, 0)), 'expired on 2032-03-11'],
  ['a certificate from the future', () => warnings(TLS, 0), 'not valid until 2030-01-01'],
  ['a certificate for another host', () => warnings({ ...TLS, PUBLIC_URL: 'https://a.example/' }), 'not for a.example'],
  ['a DATABASE_URL without KEEP', () => warnings({ DATABASE_URL }), 'KEEP="$DATABASE_URL"'],
  ['an unexpanded variable', () => warnings({ KEEP: "'$DATABASE_URL'" }), 'nothing has expanded'],
  ['an unexpanded template', () => warnings({ KEEP: `$\{{Postgres.DATABASE_URL}}` }), 'nothing has expanded'],
  ['mixed content', () => warnings({ ...PUBLIC, SIGNALING_ORIGINS: 'ws://a.example' }), 'connect to http://a.example'],
])('the server warns at startup about %s', (_, found, text) => {
  expect(found()).toEqual([expect.stringContaining(text)])
})

test.each([
  ['the defaults', {}],
  ['a folder that was chosen beside a DATABASE_URL', { DATABASE_URL, KEEP: '/data/lists' }],
  ['a matching certificate', { ...TLS, ...PUBLIC }],
  ['another host behind a proxy', { ...TLS, PUBLIC_URL: 'https://a.example/', TRUST_PROXY: '1' }],
  ['another host at another port', { ...TLS, PUBLIC_URL: 'https://a.example:8443/' }],
  ['a signaling server with https', { ...PUBLIC, SIGNALING_ORIGINS: 'wss://a.example' }],
  ['a signaling server at localhost', { ...PUBLIC, SIGNALING_ORIGINS: 'http://localhost:3000' }],
])('the server has no warning at startup for %s', (_, env) => {
  expect(warnings(env)).toEqual([])
})

test.each([
  ['only in its common name', []],
  ['by a wildcard for a part of a label', ['li*.example.org']],
])('the server warns at startup about a certificate that names its host %s', async (_, names) => {
  const altNames = names.map((value) => ({ type: 2 as const, value }))
  const generated = await generate([{ name: 'commonName', value: 'lists.example.org' }], {
    keyType: 'ec',
    algorithm: 'sha256',
    extensions: [names.length === 0 ? { name: 'basicConstraints', cA: false } : { name: 'subjectAltName', altNames }],
  })
  const file = join(folder, 'other.pem')
  writeFileSync(file, `${generated.cert}\n${generated.private}`)
  expect(warnings({ ...TLS, ...PUBLIC, TLS_CERT: file, TLS_KEY: file }, Date.now())).toEqual([
    expect.stringContaining('not for lists.example.org'),
  ])
})
