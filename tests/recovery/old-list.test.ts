/** A list that is so old that it has forgotten sessions, and goes on in two clusters. */
import { expect, test } from 'vitest'
import { ListLives } from '../../shared/list-client/list-client.ts'
import { SESSIONS } from '../../shared/limits.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import type { Machine } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { Scene, texts } from '../supervisor/fixture.ts'

test('C15: what somebody types while their tab moves to another cluster is agreed there', async () => {
  const scene = await Scene.open()
  const open = async (machine: Machine, name: string): Promise<ListLives> => {
    const options = scene.options(machine, name)
    const opened = ListLives.open({ ...options, replication: { ...options.replication, sessions: { ...SESSIONS, count: 6 } } }, () => {})
    await scene.pass(2_000)
    return opened
  }
  for (const name of ['s', 't', 'u', 'v', 'w', 'x', 'y', 'z']) {
    const early = await open(scene.laptop, name)
    await scene.give(early, add(name))
    early.leave()
  }
  const laptop = await open(scene.laptop, 'a')
  const phone = await open(scene.phone, 'b')
  await scene.until(() => phone.status.voters.length === 2)
  expect(phone.replica.table.forgottenAt).toBeGreaterThan(0)
  scene.laptop.net.get('a')!.cut(['b'])
  await scene.until(() => phone.canGoOn)
  await phone.goOn()
  await scene.give(phone, add('tea'))
  scene.laptop.net.get('a')!.heal()
  await scene.until(() => phone.host.cluster === laptop.host.cluster)
  const told: unknown[] = []
  void phone.submit(packCommand(add('rice'))).then((result) => told.push(result))
  await scene.until(() => told.length > 0)
  expect(told).toMatchObject([{ ok: true }])
  await scene.until(() => texts(laptop).includes('rice'))
})
