/**
 * For `flotilla keep`: runs a keeper on this computer for lists on another server. It is an always-on member that
 * reaches its peers through that server.
 */
import { hostname } from 'node:os'
import { systemClock } from '../../../shared/adapters/clock.ts'
import { reasonOf } from '../../log.ts'
import { Problems } from '../../problems.ts'
import { closeOnSignals } from '../../shutdown.ts'
import { portsOn } from '../../../shared/keeper/ports.ts'
import { KeeperRegistry } from '../../../shared/keeper/registry.ts'
import { maskSecrets } from '../../../shared/wire/mask-secrets.ts'
import type { RemoteLink } from './remote-link.ts'
import { RemoteList, type RemoteListState } from './remote-list.ts'
import { RemoteServer } from './remote-server.ts'
import { KeeperStorage } from '../leveldb/storage.ts'

/** `trusted` has the fingerprints of self-signed certificates. Ends the process if nothing can be kept. */
export async function keepLists(
  links: readonly RemoteLink[],
  folder: string,
  trusted: readonly string[],
): Promise<void> {
  const clock = systemClock()
  const problems = new Problems((event, { why } = {}) => {
    if (why !== undefined) warn(`${event} in ${folder}: ${why}.`)
  })
  const storage = new KeeperStorage(folder, problems)
  const openPorts = portsOn(storage, clock)

  await new KeeperRegistry(storage)
    .setPersonName(hostname())
    .catch((error: unknown) =>
      fail(`Lists cannot be kept in ${folder}: ${reasonOf(error)}.`, '--keep can name another folder.'),
    )
  const lists = links.map(({ url, secret }, at) => {
    const prefix = links.length > 1 ? `Link ${at + 1}: ` : ''
    const server = new RemoteServer(url, trusted)
    return new RemoteList({
      server,
      secret,
      clock,
      openPorts,
      purge: () => storage.purge(),
      onState: (state) => show(state, { url: maskSecrets(url), prefix, folder }),
    })
  })
  // Hands the lists over to the connected tabs first.
  const close = async (): Promise<void> => {
    await Promise.all(lists.map((list) => list.close()))
    await storage.close()
  }
  closeOnSignals(close)
  await Promise.all(lists.map((list) => list.run()))
  // Each list runs until it is closed, or until its server turns out to be unreachable before any copy has arrived.
  if (lists.every((list) => list.hasGivenUp)) {
    await close()
    fail('Nothing is kept.')
  }
}

function show(state: RemoteListState, { url, prefix, folder }: Record<'url' | 'prefix' | 'folder', string>): void {
  switch (state.is) {
    case 'kept':
      return print(`${prefix}This computer keeps a list of ${url} in ${folder}, as long as this program runs.`)
    case 'waiting':
      return print(
        `${prefix}Connected to ${url}. There is no copy here yet: it arrives when a device with the list has it open.`,
      )
    case 'replaced':
      return print(
        `${prefix}The link was replaced, and the list is deleted from ${folder}. Run this program with the new link to keep it.`,
      )
    case 'reportedly-replaced':
      return warn(
        `${prefix}${url} reports that the link was replaced, but gives no proof. The copy in ${folder} stays, and is no longer updated. Run this program with the new link to keep the list.`,
      )
    case 'unreachable':
      return warn(`${prefix}Cannot connect to ${url}: ${state.why}`)
    case 'failed':
      return warn(`${prefix}The list of ${url} is closed for now: ${state.why}. It will be opened again.`)
  }
}

function print(line: string): void {
  process.stdout.write(`${line}\n`)
}

function warn(line: string): void {
  process.stderr.write(`${line}\n`)
}

function fail(...lines: readonly string[]): never {
  lines.forEach(warn)
  process.exit(1)
}
