/** A server that keeps a list is killed repeatedly while a tab adds items. */
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import { NodeBrowser, type KeepKind } from '../support/node-tab.ts'
import { emptyPage, spawnServer } from '../support/site.ts'

/** Expects that the server ends up with each edit exactly once. */
export async function expectEditsSurviveKills({
  kind,
  kills,
  edits,
}: {
  readonly kind: KeepKind
  readonly kills: number
  readonly edits: number
}): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-'))
  onTestFinished(() => rmSync(folder, { recursive: true, maxRetries: 5 }))
  const page = emptyPage()
  const startServer = (port: number) => spawnServer(page, port, 'localhost', [], { KEEP: join(folder, 'lists') })
  let { child, port } = await startServer(0)
  onTestFinished(() => void child.kill('SIGKILL'))
  const browser = new NodeBrowser(port)
  const secret = await browser.createList()
  const tab = await browser.open(secret, kind)
  expect(await tab.keep(true)).toBeNull()
  await tab.until(({ client: { status } }) => status.leader !== null && status.leader !== status.id)
  const added: Promise<unknown>[] = []
  let agreed = 0
  const add = (): void => {
    const one = tab.add(`Item ${added.length}`)
    added.push(one)
    void one.then(() => (agreed += 1))
  }
  for (let round = 0; round < kills; round++) {
    const before = agreed
    for (let k = 0; k < Math.floor(edits / kills); k++) add()
    // Kill the server mid-batch, when some edits are agreed and others are in flight.
    await tab.until(() => agreed > before)
    const ended = once(child, 'exit')
    child.kill('SIGKILL')
    await ended
    ;({ child } = await startServer(port))
  }
  while (added.length < edits) add()
  expect(await Promise.all(added)).toEqual(added.map(() => expect.objectContaining({ ok: true })))
  tab.close()
  // A new browser gets the list from the server alone.
  const next = await new NodeBrowser(port).open(secret)
  await next.until(({ items }) => items.length >= edits)
  expect(next.items.toSorted()).toEqual(Array.from({ length: edits }, (_, k) => `Item ${k}`).toSorted())
  next.close()
}
