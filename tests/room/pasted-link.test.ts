/** A room whose link was pasted into the front page, which takes every link for a list's. */
import { expect, onTestFinished, test } from 'vitest'
import { addLinks } from '../../client/tab/add-links.ts'
import { checkIsNoList } from '../../library/room/room-metadata.ts'
import { systemClock } from '../../shared/adapters/clock.ts'
import { portsInMemory } from '../../shared/adapters/memory-storage.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { createSecret } from '../../shared/wire/share-link.ts'

const secret = createSecret(new Uint8Array(16).fill(7))
const { room } = keysOf(secret)
const NODE = { node: 'node', room, lastTerm: 1, lastIndex: 3, incarnation: 1, retired: false }

async function paste(name: string) {
  const ports = portsInMemory(systemClock())
  onTestFinished(() => ports.clock.close())
  await addLinks(ports, [{ name, secret }])
  return { registry: ports.registry, check: () => checkIsNoList(ports, new Map(), room) }
}

test.each(['', 'Our game'])('O29d: a room opens again and again after its link was pasted as "%s"', async (name) => {
  const { registry, check } = await paste(name)
  const handleState = await check()
  // The link may still be a list's.
  expect(await registry.lists()).toHaveLength(1)
  await registry.putNode(NODE)
  handleState?.()
  await check()
  expect([await registry.lists(), await registry.nodes(room)]).toEqual([[], [NODE]])
})

test('O29d: a room refuses a pasted link once its list has arrived', async () => {
  const { registry, check } = await paste('Groceries')
  await registry.putNode(NODE)
  await expect(check()).rejects.toMatchObject({ code: 'link' })
})
