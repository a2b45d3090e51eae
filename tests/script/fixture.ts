/** A real server with one list, a phone that has it open, and a file with its link. */
import { setMaxListeners } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { edit } from '../../library/list/edit.ts'
import { show } from '../../library/list/show.ts'
import type { ServerOptions } from '../../server/server.ts'
import { ended, start } from '../server/fixture.ts'
import { newFolder } from '../server/folders.ts'
import { NodeBrowser, type KeepKind } from '../support/node-tab.ts'

export const NO_DEADLINE = new AbortController().signal
setMaxListeners(0, NO_DEADLINE)

export function linkFile(content: string | Uint8Array, name = 'food.link'): string {
  const file = join(newFolder(), '..', name)
  writeFileSync(file, content)
  return file
}

export async function listOnServer(kind: KeepKind | 'unkept', items = ['Tea'], options: Partial<ServerOptions> = {}) {
  const server = await start({}, { keep: newFolder(), ...options })
  const browser = new NodeBrowser(server.port)
  const secret = await browser.createList(...items)
  const phone = await browser.open(secret, kind === 'unkept' ? undefined : kind)
  ended.push(
    () => browser.clock.close(),
    () => phone.close(),
  )
  await phone.until(({ client }) => client.status.signaling === 'up')
  if (kind !== 'unkept') {
    await phone.keep(true)
    await phone.until(({ client: { status } }) => status.voters.length === 1 && status.voters[0] !== status.id)
  }
  await phone.client.read('linearizable')
  const link = `http://localhost:${server.port}/#${secret}`
  return {
    server,
    browser,
    phone,
    secret,
    link,
    file: linkFile(link),
    add: async (...texts: string[]) => (await edit('add', link, texts, NO_DEADLINE)).map(({ result }) => result),
    check: async (...texts: string[]) => (await edit('check', link, texts, NO_DEADLINE)).map(({ result }) => result),
    shown: async () => (await show(link, NO_DEADLINE)).items.map(({ text, done }) => (done ? `✓${text}` : text)),
  }
}
