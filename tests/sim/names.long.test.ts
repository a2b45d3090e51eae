/** People's names in the simulation of an encrypted list. */
import { expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import { FIRST_DATABASE_SEED } from './database/server-pair.ts'
import { EncryptedDeployment } from './encrypted/deployment.ts'
import { FIRST_NAME_SEED } from './encrypted/names.ts'
import type * as Scenarios from './encrypted/scenarios.ts'
import { Users } from './encrypted/users.ts'
import { COUNTS } from './seed-counts.ts'

const sim = await buildWithMutant<typeof Scenarios>('tests/sim/encrypted/scenarios.ts')

test.each([
  ['a folder', FIRST_NAME_SEED],
  ['a database', FIRST_DATABASE_SEED + FIRST_NAME_SEED],
])("K23: an encrypted keeper with %s passes on people's current names despite faults", async (_, first) => {
  const violations: string[] = []
  for (let seed = first; seed < first + COUNTS.names; seed++) {
    const { violation } = await sim.runEncryptedSeed({ seed })
    if (violation === null) continue
    violations.push(`npm run sim -- --encrypted --seed ${seed}: ${violation.invariant}: ${violation.detail}`)
  }
  expect(violations).toEqual([])
})

test('K23b: a name that was cleared before Keep does not return when a page that still has it visits', async () => {
  const deployment = new EncryptedDeployment(1)
  const users = new Users(deployment)
  let name = 'Ann'
  deployment.nameOf = (person) => (person === deployment.browsers[0]!.id ? name : '')
  const [ann, stale] = await users.create(2)
  const { id } = ann!.page.home
  await users.wait(3_000)
  expect(stale!.client.names.all).toMatchObject([{ id, name: 'Ann' }])
  stale!.close()
  await users.wait(12_000)

  name = ''
  ann!.client.host.setPerson({ id, name })
  ann!.keep()
  await users.wait(15_000)
  ann!.close()
  for (const machine of [deployment.browsers[1]!, deployment.newMachine()]) {
    const tab = await users.open(machine)
    await users.wait(8_000)
    expect(tab.client.names.all).toMatchObject([{ id, name: '' }])
    tab.close()
  }
})
