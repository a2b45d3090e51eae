import { expect, test } from 'vitest'
import { packCommand } from '../../shared/wire/commands.ts'
import { ROOM } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { Scene, texts } from '../supervisor/fixture.ts'

test('C15, G8: an edit whose cluster is lost is agreed, though its session was created at a later log time', async () => {
  const scene = await Scene.open(5)
  const options = scene.options(scene.laptop, 'a')
  const birth = scene.laptop.clock.wall() + 3_600_000
  await options.outbox.put(ROOM, `t${birth.toString(36)}_gone`, 1, packCommand(add('milk')))
  const laptop = await scene.tab(scene.laptop, 'b')
  await scene.until(() => texts(laptop).length === 1)
  expect(laptop.replica.time).toBeGreaterThanOrEqual(birth)
  expect(laptop.proposals.count).toBe(0)
})
