/** Replace link of an encrypted list, on a phone that was away while a guest edited it. */
import { splitRecords } from '../../../shared/supervisor/records.ts'
import { keysOf } from '../../../shared/wire/keys.ts'
import { heal, HOLDER_FAULTS } from './faults.ts'
import type { Names } from './names.ts'
import { SUCCESSOR } from './secret.ts'
import type { Users } from './users.ts'

/** Call when all devices have merged. Ends the run, because the simulation has only one signaling room. */
export async function replaceLink(users: Users, names: Names | null): Promise<void> {
  const { deployment, prng } = users
  const phone = prng.pick(deployment.browsers.filter(({ isGuest }) => !isGuest))
  for (const tab of deployment.loaded) tab.close()
  await users.wait(1_000)
  const guest = await users.open(deployment.newMachine(true))
  await users.agree([guest])
  const agreed = guest.client.replica.agreed.view().items.map(({ id }) => id)
  prng.pick([() => guest.sleep(0), () => guest.close(), () => {}])()

  const tab = await users.open(phone)
  // The page offers the button only then.
  await users.expect('the keeper connects', () => tab.client.status.majority && tab.client.replica.lastApplied > 0)
  const [name, inject] = prng.pick(Object.entries(HOLDER_FAULTS))
  const fault = (): void => {
    deployment.simulation.trace('run', `FAULT ${name}`)
    inject(deployment, deployment.holder ?? tab, prng)
  }
  deployment.trap = { stage: prng.pick(['sent', 'received', 'durable', 'acknowledged']), fault }
  void tab.client.link.replace(true)
  await users.wait(prng.between(500, 4_000))
  deployment.trap = null
  heal(deployment)

  const page = tab.page.isAlive ? tab : await users.open(phone)
  const { link } = page.client
  // The page may have crashed before it stored the new secret.
  await users.wait(1_000)
  if (link.state.is === 'current') void link.replace(true)
  await users.expect('the link is replaced', () => link.state.is === 'replaced' && link.state.successor === SUCCESSOR)
  await users.expect('the server erases a replaced list', () => deployment.server.disk.records.length === 0)
  const { room } = keysOf(SUCCESSOR)
  const records = splitRecords([...phone.storage.nodes.values()].filter((record) => record.room === room))
  const [successor] = deployment.copiesOf(records.nodes.flatMap(({ node }) => phone.storage.journals.get(node) ?? []))
  const isWhole = agreed.every((id) => (successor?.agreed.order.find(id) ?? null) !== null)
  await users.expect('the successor has every agreed item', () => isWhole, 0)
  await users.expect('the successor is kept encrypted', () => records.link.encryptedPredecessor !== null, 0)
  await names?.checkSuccessor(phone, records.link.names)
}
