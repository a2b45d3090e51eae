/** Scripted runs of an encrypted list whose devices are not open together. Each rejects if an invariant is violated. */
import type { Millis } from '../../../shared/host/ports.ts'
import { LIMITS } from '../../../shared/limits.ts'
import { configurationOf } from '../../../shared/raft/node.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import { EncryptedDeployment } from './deployment.ts'
import type { EncryptedTab } from './tab.ts'
import { Users } from './users.ts'

const textsOf = ({ client }: EncryptedTab): readonly string[] =>
  client.replica.agreed.view().items.map(({ text }) => text)

/** An encrypted list that no device has open. */
async function keptList(devices: number) {
  const deployment = new EncryptedDeployment(1)
  const users = new Users(deployment)
  await users.start(devices)
  await users.wait(2_000)
  for (const tab of deployment.loaded) tab.close()
  await users.wait(1_000)
  return { deployment, users, ann: deployment.browsers[0]!, ben: deployment.browsers.at(-1)! }
}

/** Opens the list alone, and closes it once an edit is agreed. Returns how long that took, and the number of learners. */
async function visit(users: Users, machine: SimMachine, stay: Millis = 200) {
  const tab = await users.open(machine)
  const time = await users.agree([tab])
  const learners = configurationOf(tab.client.host.main!).learners.length
  await users.wait(stay)
  tab.close()
  await users.wait(120_000)
  return { time, learners }
}

/** More guests visit than a cluster has places. Returns the most learners that one of them saw. */
export async function manyGuests(): Promise<number> {
  const { deployment, users } = await keptList(1)
  const guest = deployment.newMachine(true)
  let most = 0
  for (let k = 0; k < LIMITS.membersMax; k++) most = Math.max(most, (await visit(users, guest)).learners)
  return most
}

/** Returns the role of a phone that merged its edit after a restore, and later opens the list offline. */
export async function offlineAfterRestore(): Promise<string | null> {
  const { deployment, users, ann, ben } = await keptList(2)
  const { server } = deployment
  const backup = server.disk
  await visit(users, ben)
  server.kill()
  deployment.corrupt(() => (server.disk = backup))
  server.start()
  for (const phone of [ben, ann, ben, ann, ben]) await visit(users, phone, 20_000)
  Object.assign(deployment.routeOf(ben.index), { up: 0, down: 0 })
  const offline = await users.open(ben)
  await users.wait(30_000)
  return offline.client.status.role
}

/** A guest's edit is agreed, and its page freezes with the log. Another user then opens the list and presses Stop. */
export async function stopAfterGuest(isGuestPressing: boolean) {
  const { deployment, users, ann } = await keptList(1)
  const guest = await users.open(deployment.newMachine(true))
  await users.agree([guest])
  const agreed = textsOf(guest)
  guest.page.freeze()
  await users.wait(1_000)
  const tab = await users.open(isGuestPressing ? deployment.newMachine(true) : ann)
  await users.wait(1_000)
  tab.stop()
  await users.wait(30_000)
  return {
    missing: agreed.filter((text) => !textsOf(tab).includes(text)),
    questions: deployment.questions,
    keeps: deployment.server.keeps,
  }
}

/** Returns how long the other phone's edit takes if the page that pressed Keep closes after this delay. */
export async function closedAfterKeep(delay: Millis): Promise<Millis> {
  const deployment = new EncryptedDeployment(1)
  const users = new Users(deployment)
  const [ann, ben] = (await users.create(2)) as [EncryptedTab, EncryptedTab]
  await users.wait(3_000)
  await users.agree([ann])
  await users.wait(3_000)
  ben.close()
  await users.wait(12_000)
  ann.keep()
  await users.wait(delay)
  ann.close()
  await users.wait(20_000)
  const { time } = await visit(users, deployment.browsers[1]!)
  await users.finish()
  return time
}

/** Opens a list with a damaged checkpoint. Returns what the device's holder did. */
export async function damagedCheckpoint(isNewcomer: boolean) {
  const { deployment, users, ann } = await keptList(2)
  const { server } = deployment
  const [checkpoint, ...rest] = server.disk.records
  const records = [checkpoint!.with(9, checkpoint![9]! ^ 1), ...rest]
  server.kill()
  deployment.corrupt(() => (server.disk = { ...server.disk, records }))
  server.start()
  const tab = await users.open(isNewcomer ? deployment.newMachine() : ann)
  await (isNewcomer ? users.wait(10_000) : users.agree([tab]))
  const outcome = { problem: tab.holder.problem, isReplaced: server.disk.records !== records }
  await users.finish()
  return { ...outcome, presses: users.presses }
}
