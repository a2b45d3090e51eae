/** A server that keeps a list is killed thirty times while a tab adds a thousand items. */
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { emptyPage, spawnServer } from '../support/site.ts'
import { NodeBrowser } from '../support/node-tab.ts'

const KILLS = 30
const EDITS = 1_000

const folder = mkdtempSync(join(tmpdir(), 'keeper-'))
afterAll(() => rmSync(folder, { recursive: true }))
const page = emptyPage()
const startServer = (port: number) => spawnServer(page, port, 'localhost', [], { KEEP: join(folder, 'lists') })

test("K10: no agreed edit is lost or duplicated when the keeper's process is killed thirty times", { timeout: 600_000 }, async () => {
  let { child, port } = await startServer(0)
  const browser = new NodeBrowser(port)
  const secret = await browser.createList()
  const tab = await browser.open(secret)
  expect(await tab.keep(true)).toBeNull()
  await tab.until(({ client: { status } }) => status.leader !== null && status.leader !== status.id)
  const added: Promise<unknown>[] = []
  let agreed = 0
  const add = (): void => {
    const one = tab.add(`Item ${added.length}`)
    added.push(one)
    void one.then(() => (agreed += 1))
  }
  for (let kills = 0; kills < KILLS; kills++) {
    const before = agreed
    for (let k = 0; k < Math.floor(EDITS / KILLS); k++) add()
    // Kill the server mid-batch, when some edits are agreed and others are in flight.
    await tab.until(() => agreed > before)
    const ended = once(child, 'exit')
    child.kill('SIGKILL')
    await ended
    ;({ child } = await startServer(port))
  }
  while (added.length < EDITS) add()
  expect(await Promise.all(added)).toEqual(added.map(() => expect.objectContaining({ ok: true })))
  tab.close()
  // A new browser gets the list from the server alone.
  const next = await new NodeBrowser(port).open(secret)
  await next.until(({ items }) => items.length >= EDITS)
  expect(next.items.toSorted()).toEqual(Array.from({ length: EDITS }, (_, k) => `Item ${k}`).toSorted())
  next.close()
  child.kill()
})
