/** Recovery after a browser crash, with no farewell and no final writes. */
import { expect, test } from 'vitest'
import { Machine } from './machine.ts'
import { add } from './replicas.ts'
import { BrowsersFixture, texts } from './fixture.ts'

test('S11: an edit agreed just before a crash is shown after the restart, even without a leader', async () => {
  const fixture = await BrowsersFixture.open(5)
  const laptop = await fixture.tab(fixture.laptop, 'a')
  const phone = await fixture.tab(fixture.phone, 'b')
  await fixture.until(() => phone.status.voters.length === 2)
  await fixture.pass(2_000)
  await fixture.submit(laptop, add('milk'))
  await fixture.until(() => texts(phone).join() === 'milk')
  await fixture.pass(100)

  // Copy the storage as it is now, which is all that survives a crash.
  const restarted = new Machine()
  const { journals, nodes, machine } = fixture.phone.storage
  for (const [node, records] of journals) restarted.storage.journals.set(node, new Map(records))
  for (const [node, record] of nodes) restarted.storage.nodes.set(node, record)
  restarted.storage.machine = machine
  for (const tab of ['a', 'b']) fixture.laptop.net.crash(tab)
  const again = await fixture.tab(restarted, 'c')
  expect([texts(again), again.status.leader]).toEqual([['milk'], null])
})
