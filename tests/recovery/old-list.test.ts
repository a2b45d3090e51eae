/** Cluster switches in a list that is old enough to have expired sessions. */
import { expect, test } from 'vitest'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { SESSIONS } from '../../shared/limits.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import type { Machine } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { BrowsersFixture, texts } from '../supervisor/fixture.ts'

test('C15: an edit made during a cluster switch is agreed, even if the new cluster has expired older sessions', async () => {
  const fixture = await BrowsersFixture.open()
  const open = async (machine: Machine, name: string): Promise<ListClient> => {
    const options = fixture.options(machine, name)
    const opened = ListClient.open(
      { ...options, replication: { ...options.replication, sessions: { ...SESSIONS, count: 6 } } },
      () => {},
    )
    await fixture.pass(2_000)
    return opened
  }
  for (const name of ['s', 't', 'u', 'v', 'w', 'x', 'y', 'z']) {
    const early = await open(fixture.laptop, name)
    await fixture.submit(early, add(name))
    early.leave()
  }
  const laptop = await open(fixture.laptop, 'a')
  const phone = await open(fixture.phone, 'b')
  await fixture.until(() => phone.status.voters.length === 2)
  expect(phone.replica.table.forgottenAt).toBeGreaterThan(0)
  fixture.laptop.net.get('a')!.cut(['b'])
  await fixture.until(() => phone.canForceNewCluster)
  await phone.forceNewCluster()
  await fixture.submit(phone, add('tea'))
  fixture.laptop.net.get('a')!.heal()
  await fixture.until(() => phone.host.cluster === laptop.host.cluster)
  const results: unknown[] = []
  void phone.submit(packCommand(add('rice'))).then((result) => results.push(result))
  await fixture.until(() => results.length > 0)
  expect(results).toMatchObject([{ ok: true }])
  await fixture.until(() => texts(laptop).includes('rice'))
})
