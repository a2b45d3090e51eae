/** Thirty offline stretches, and the time that their edits then take at a round trip of 100 ms. */
import type { Millis } from '../../../shared/host/ports.ts'
import { OfflineStretches } from '../harness/offline-stretches.ts'
import { EncryptedDeployment } from './deployment.ts'
import { beginVisit } from './front-pages.ts'
import { encryptedPhone } from './phone.ts'
import { Users } from './users.ts'

const STRETCHES = 30

/** Resolves to the time from the signal's return, at which the phone opens the list, until all is agreed. */
export async function drainInPage(isKept: boolean): Promise<Millis> {
  const { deployment, phone, stretches } = await editOffline(isKept)
  const start = deployment.simulation.now
  phone.setOnline(true)
  await stretches.open()
  await stretches.expectAgreed()
  return deployment.simulation.now - start
}

/** Resolves to how the front page's visit ends. */
export async function drainInVisit(): Promise<string | undefined> {
  const { users, phone, stretches } = await editOffline(true)
  phone.setOnline(true)
  const visit = await beginVisit(users, phone.machine)
  await users.expect('a visit ends', () => visit.end !== undefined)
  stretches.checkAgreed(visit.tab.page)
  return visit.end
}

/** A kept list is left to the phone. An unkept one is open on two other devices, one of which leads. */
async function editOffline(isKept: boolean) {
  const deployment = new EncryptedDeployment(1)
  const { network } = deployment.profile
  Object.assign(deployment.profile, { network: { ...network, delayMin: 50, delayMax: 50 } })
  const users = new Users(deployment)
  if (isKept) for (const tab of await users.start(1)) tab.close()
  else await users.create(2)
  const phone = encryptedPhone(deployment, false)
  const stretches = new OfflineStretches(phone)
  await stretches.begin()
  for (let k = 0; k < STRETCHES; k++) {
    await stretches.edit(1)
    await stretches.reopen()
  }
  const { sessions } = phone.machine.storage
  await users.expect('each stretch leaves a session', () => sessions.size >= STRETCHES, 0)
  await stretches.close()
  return { deployment, users, phone, stretches }
}
