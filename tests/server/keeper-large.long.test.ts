/** K21: the limits of a server leave space for the largest list that the rules allow. */
import { expect, test } from 'vitest'
import { foundList } from '../../client/tab/found-list.ts'
import { systemClock } from '../../library/clock.ts'
import { portsOn } from '../../server/keeper/ports.ts'
import { KeeperStorage } from '../../server/keeper/storage.ts'
import { LIMITS } from '../../shared/limits.ts'
import { NodeBrowser } from '../support/node-tab.ts'
import { newFolder } from './folders.ts'
import { start } from './scene.ts'

test('K21: a newcomer gets the largest list from the server and edits it, and no limit is reached', async () => {
  const keep = newFolder()
  const [storage, clock] = [new KeeperStorage(keep), systemClock()]
  // Each character takes three bytes.
  const items = Array.from({ length: LIMITS.items - 1 }, () => ({ text: '帆'.repeat(LIMITS.itemText), done: false }))
  const founded = await foundList(portsOn(storage, clock)().ports, 'Camping', false, items)
  if (!founded.ok) throw new Error(founded.error.type)
  await storage.close()
  clock.close()

  const { port, counts } = await start({}, { keep })
  const tab = await new NodeBrowser(port).open(founded.value)
  expect(await tab.add('Lamp')).toMatchObject({ ok: true })
  await tab.until(({ life }) => life.replica.agreed.size === LIMITS.items)
  tab.close()
  expect(Object.keys(counts()).filter((event) => /^hung-up|^refused:(?!not-here)/.test(event))).toEqual([])
})
