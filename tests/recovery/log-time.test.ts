import { expect, test } from 'vitest'
import { packCommand } from '../../shared/wire/commands.ts'
import { ROOM } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { BrowsersFixture, texts } from '../supervisor/fixture.ts'

test('C15, G8: an outbox edit from a lost cluster is agreed, although its session was created at a later log time', async () => {
  const fixture = await BrowsersFixture.open(5)
  const options = fixture.options(fixture.laptop, 'a')
  const createdAt = fixture.laptop.clock.wall() + 3_600_000
  await options.outbox.put(ROOM, `t${createdAt.toString(36)}_gone`, 1, packCommand(add('milk')))
  const laptop = await fixture.tab(fixture.laptop, 'b')
  await fixture.until(() => texts(laptop).length === 1)
  expect(laptop.replica.time).toBeGreaterThanOrEqual(createdAt)
  expect(laptop.proposals.count).toBe(0)
})
