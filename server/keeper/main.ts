/**
 * `npx flotilla keep LINK`: keeps lists of somebody else's server on this computer. It is a member that is always there, and reaches the
 * others over that server.
 */
import { hostname } from 'node:os'
import { introducedAt } from '../../client/mesh/introducer.ts'
import { systemClock } from '../../library/clock.ts'
import { isLink, readLink } from '../../shared/wire/wrapped-link.ts'
import { reasonOf } from '../log.ts'
import { portsOn } from './ports.ts'
import { KeeperRegistry } from './registry.ts'
import { TROUBLES } from './open-lists.ts'
import { serveList, type ServedList } from './served-list.ts'
import { HAND_OVER_WITHIN, type ReasonToClose } from './server-member.ts'
import { KeeperStorage } from './storage.ts'

const links = process.argv.slice(2)
const folder = process.env['KEEP'] ?? ''
const clock = systemClock()
const storage = new KeeperStorage(folder)
const openPorts = portsOn(storage, clock)

/** The address of the server, with a slash at the end, and the secret. */
function readAddress(link: string): { readonly url: string; readonly secret: string } {
  const [address = ''] = link.split('#')
  const read = readLink(link, { host: '' })
  if (!isLink(read) || !URL.canParse(address)) fail(`${link} is no link of a list. It looks like https://example.org/#…`)
  const { origin, pathname } = new URL(address)
  return { url: origin + pathname.replace(/[^/]*$/, ''), secret: read.link.secret }
}

const lists = new Map<string, ServedList>()

async function keep(link: string): Promise<ServedList> {
  const { url, secret } = readAddress(link)
  const list = await serveList(openPorts(), secret, introducedAt(url, clock), false, (trouble) => void giveUp(link, trouble))
  lists.set(link, list)
  return list
}

async function giveUp(link: string, trouble: ReasonToClose): Promise<void> {
  if (trouble !== 'copied') fail(`Nothing more is kept in ${folder}: ${TROUBLES[trouble]}.`)
  await lists.get(link)?.close(0)
  ;(await keep(link)).goOn()
}

const wanted = links.map((link) => ({ link, ...readAddress(link) }))
await new KeeperRegistry(storage)
  .setPersonName(hostname())
  .catch((error: unknown) =>
    fail(`Lists cannot be kept in ${folder}: ${reasonOf(error)}.`, 'Another process may be using it. --keep can name another folder.'),
  )
await Promise.all(links.map(keep))
for (const { url } of wanted) process.stdout.write(`This computer keeps a list of ${url} in ${folder}, as long as this program runs.\n`)

for (const signal of ['SIGTERM', 'SIGINT'] as const) process.once(signal, () => void end())

/** The tabs that are there go on. */
async function end(): Promise<void> {
  await Promise.all([...lists.values()].map((list) => list.close(HAND_OVER_WITHIN)))
  await storage.close()
  process.exit(0)
}

function fail(...lines: readonly string[]): never {
  for (const line of lines) process.stderr.write(`${line}\n`)
  process.exit(1)
}
