/** Errors and warnings of the library and the commands, when they are given a damaged or misplaced link. */
import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { join } from 'node:path'
import { inspect } from 'node:util'
import { afterEach, expect, test, vi } from 'vitest'
import { openRoom } from '../../library/room/open-in-node.ts'
import { readLink } from '../../library/room/page-link.ts'
import { serverFolder, serverOfPage, warnOfNoServer } from '../../library/room/server-address.ts'
import { readSettings } from '../../server/settings.ts'
import { maskSecrets } from '../../shared/wire/mask-secrets.ts'
import { createSecret } from '../../shared/wire/share-link.ts'
import fc from '../support/fast-check.ts'
import { MeshedRooms } from './meshed-rooms.ts'

const SECRET = 'q7Lw-Zk3_RtY8uPa2mXc5A'
const SITE = 'https://my-long-company-name2.example.test:8443'
const APP = { start: {}, commands: {} }

afterEach(() => void vi.unstubAllGlobals().restoreAllMocks())

const damaged = (secret: string, at = 11): readonly string[] => [
  `${secret}.`,
  secret.slice(0, -1),
  secret.slice(0, 15),
  secret + secret,
  ...[' ', '\r\n> ', '=\n', '%20', '\u200b'].map((gap) => secret.slice(0, at) + gap + secret.slice(at)),
  `${secret.replaceAll('-', '%2D').replaceAll('_', '%5F')})`,
  `${secret.replaceAll(/[_-]/g, '\\$&')}*`,
]

/** Finds any six consecutive letters and digits of the secret, whatever stands between them. */
function quotes(output: string, secret = SECRET): boolean {
  const [text, wanted] = [output, secret].map((one) => one.replaceAll(/%[\dA-F]{2}|[^a-z\d]/gi, '')) as [string, string]
  return Array.from({ length: wanted.length - 5 }, (_, at) => wanted.slice(at, at + 6)).some((part) =>
    text.includes(part),
  )
}

/** What a log shows of the error, with its cause and its other properties. */
async function logged(action: () => unknown): Promise<string> {
  try {
    await action()
  } catch (error) {
    return inspect(error)
  }
  throw new Error('The action did not fail.')
}

test('K68f: a damaged secret is masked in any part of an address', async () => {
  const places = ['', '#', ...['/#', '/%23', '/', '/?room=', '/#/board/', ''].map((part) => SITE + part)]
  await fc.assert(
    fc.property(fc.nat(), fc.integer({ min: 1, max: 21 }), fc.constantFrom(...places), (seed, at, place) => {
      const secret = createSecret(createHash('sha256').update(String(seed)).digest().subarray(0, 16))
      expect(damaged(secret, at).filter((text) => quotes(maskSecrets(place + text), secret))).toEqual([])
    }),
    { seed: 1 },
  )
})

test.each([
  [`${SITE}/planning-poker/#${SECRET}.`, `${SITE}/planning-poker/#${'*'.repeat(22)}.`],
  [`http://my-long-host2:3000/%23${SECRET}`, `http://my-long-host2:3000/%23${'*'.repeat(22)}`],
  ['#q7Lw-Zk3_Rt Y8uPa', '#*********** *****'],
  ['my-long-company-name2.test/#chapter-2', 'my-long-company-name2.test/#chapter-2'],
])('K68f: masking %s leaves the host and the damage visible', (address, masked) => {
  expect(maskSecrets(address)).toBe(masked)
})

test('K68h: a room and a snapshot hide the secret from logs and JSON, and give it when read or spread', async () => {
  const { member, room } = await new MeshedRooms().open('ann')
  const { secret } = member
  for (const one of [room, room.getSnapshot()]) {
    expect(inspect(one, { depth: null, showHidden: true }) + JSON.stringify(one)).not.toContain(secret)
    expect(JSON.parse(JSON.stringify(one))).toMatchObject({ state: { count: 0 } })
    expect({ ...one }).toMatchObject({ secret, link: `http://localhost/#${secret}` })
  }
})

test.each(damaged(SECRET))('K68f: openRoom reports the damaged secret %j without quoting it', async (text) => {
  const link = `${SITE}/#${text}`
  vi.stubGlobal('location', new URL(link))
  for (const open of [() => readLink(link), () => readLink(undefined), () => openRoom({ ...APP, link })]) {
    const output = await logged(open)
    expect(output).toContain("code: 'link'")
    expect(output).not.toSatisfy(quotes)
  }
  expect(await logged(() => openRoom({ ...APP, link: text }))).not.toSatisfy(quotes)
})

test.each<[string, () => unknown]>([
  ['an invalid server', () => serverFolder(`http://[/#${SECRET}`, SITE)],
  ['a page without a scheme', () => serverFolder('/flotilla/', `localhost:3000/${SECRET}`)],
  ['a server without http', () => serverFolder(`ws://localhost/#${SECRET}`, SITE)],
  ['a server without https', () => serverOfPage(`http://example.test/#${SECRET}`)],
  ['an unusable folder', () => openRoom({ ...APP, link: SITE, folder: join(import.meta.filename, SECRET) })],
])('K68f: the error for %s lacks the secret, also in its cause', async (_, action) => {
  vi.stubGlobal('location', new URL(SITE))
  expect(await logged(action)).not.toSatisfy(quotes)
})

test('K68f: warnings about the server and the route lack the secret', async () => {
  // The module warns only once, and another test file may have loaded it.
  vi.resetModules()
  const { shareLink } = await import('../../library/room/page-link.ts')
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  const other = `${'b'.repeat(21)}Q`
  vi.stubGlobal('location', new URL(`${SITE}/#/${SECRET}/${other}`))
  warnOfNoServer(`${SITE}/#${SECRET}/`)
  shareLink(readLink(other), other, '')
  expect(warn).toHaveBeenCalledTimes(2)
  expect(warn.mock.calls.join()).not.toSatisfy(quotes)
})

test.each(['PUBLIC_URL', 'MOVED_TO', 'PORT', 'DIST', 'KEEP_ROOMS', 'TLS_CERT'])(
  'K68f: the message for a link in %s lacks the secret',
  (name) => {
    const { wrong } = readSettings({ TLS_KEY: 'key.pem', [name]: `${SITE}/#${SECRET}` }, '') as { wrong: string[] }
    expect(wrong.join()).toContain(`${name}=${SITE}/#`)
    expect(wrong.join()).not.toSatisfy(quotes)
  },
)

test.each([SECRET.slice(0, 18), `${SITE}/#q7Lw -Zk3_RtY8uPa2mXc5A`, '--q7Lw-Zk3\\_RtY8uPa2mXc5A'])(
  'K68f: the usage error for the argument %s lacks the secret',
  (argument) => {
    const { status, stderr } = spawnSync(process.execPath, ['scripts/flotilla.mjs', argument], { encoding: 'utf8' })
    expect(status).toBe(2)
    expect(stderr).not.toSatisfy(quotes)
  },
)

test.each([
  ['--trustProxy', '--trustProxy'],
  ['--keepRoomsDays=3', '--keepRoomsDays'],
  // As long as a secret that begins with two dashes.
  ['--abcdefgHijklmnOpqrsg', '…'],
])('K68f: the usage error for the unknown option %s quotes it as %s', (argument, quoted) => {
  const { stderr } = spawnSync(process.execPath, ['scripts/flotilla.mjs', argument], { encoding: 'utf8' })
  expect(stderr).toContain(`Unknown option '${quoted}'`)
})

test.each([String.raw`C:\Users\Anna\flotilla\dist`, '/nowhere/Application Support/dist'])(
  'K68f: the message for DIST=%s quotes the capitalized words of the path',
  (path) => {
    const { wrong } = readSettings({ DIST: path }, '') as { wrong: string[] }
    expect(wrong.join()).toContain(`DIST=${path}:`)
  },
)
