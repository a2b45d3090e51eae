import { expect, test } from 'vitest'
import { packCommand } from '../../shared/wire/commands.ts'
import { ROOM } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { Scene, texts } from '../supervisor/fixture.ts'

test('C6: an edit that follows one which only a lost device has waits for seconds if nobody could bring it', async () => {
  const scene = await Scene.open()
  const { outbox } = scene.options(scene.laptop, 'x')
  await outbox.put(ROOM, 't0_lost', 5, packCommand(add('salt')))
  await outbox.settle(ROOM, 't0_lost', 4)
  const laptop = await scene.tab(scene.laptop, 'a')
  await scene.until(() => laptop.status.leader !== null)
  const since = scene.laptop.clock.now()
  await scene.until(() => texts(laptop).includes('salt'))
  expect(scene.laptop.clock.now() - since).toBeLessThan(8_000)
})
