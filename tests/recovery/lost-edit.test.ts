import { expect, test } from 'vitest'
import { packCommand } from '../../shared/wire/commands.ts'
import { ROOM } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { BrowsersFixture, texts } from '../supervisor/fixture.ts'

test('C6: an edit whose predecessors are lost waits only seconds if no connected tab could supply them', async () => {
  const fixture = await BrowsersFixture.open()
  const { outbox } = fixture.options(fixture.laptop, 'x')
  await outbox.put(ROOM, 't0_lost', 5, packCommand(add('salt')))
  await outbox.settle(ROOM, 't0_lost', 4)
  const laptop = await fixture.tab(fixture.laptop, 'a')
  await fixture.until(() => laptop.status.leader !== null)
  const since = fixture.laptop.clock.now()
  await fixture.until(() => texts(laptop).includes('salt'))
  expect(fixture.laptop.clock.now() - since).toBeLessThan(8_000)
})
