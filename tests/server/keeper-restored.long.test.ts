/** A keeper's folder is restored from a backup while a tab holds the edits made since. */
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { KEEP_KINDS, NodeBrowser, type NodeTab } from '../support/node-tab.ts'
import { ended, start } from './fixture.ts'

const isServed = ({ client: { status } }: NodeTab): boolean =>
  status.leader !== null && status.leader !== status.id && status.voters.length === 1

test.each(KEEP_KINDS)(
  'K10 G10c: after a keeper is restored from a backup, an open tab merges its newer edits, and a new tab gets them all from the server (%s)',
  async (kind) => {
    const folder = mkdtempSync(join(tmpdir(), 'keeper-'))
    ended.push(() => rmSync(folder, { recursive: true }))
    const [keep, backup] = [join(folder, 'lists'), join(folder, 'backup')]
    const first = await start({}, { keep })
    const { port } = first
    const home = new NodeBrowser(port)
    const secret = await home.createList('Tent')
    const before = await home.open(secret, kind)
    await before.keep(true)
    await before.until(isServed)
    before.close()
    await first.close()
    cpSync(keep, backup, { recursive: true })

    const second = await start({}, { keep, port })
    const tab = await new NodeBrowser(port).open(secret)
    expect(await tab.add('Lamp')).toMatchObject({ ok: true })
    await tab.until(isServed)
    await second.close()
    rmSync(keep, { recursive: true })
    cpSync(backup, keep, { recursive: true })

    await start({}, { keep, port })
    expect(await tab.add('Rope')).toMatchObject({ ok: true })
    await tab.until(isServed)
    tab.close()
    const next = await new NodeBrowser(port).open(secret)
    await next.until(({ items }) => items.length === 3)
    expect(next.items.toSorted()).toEqual(['Lamp', 'Rope', 'Tent'])
    next.close()
  },
)
