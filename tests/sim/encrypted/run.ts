/**
 * One run of an encrypted list: joint visits with one fault each, or lone visits. Then every device opens the list, and
 * one may replace the link, or a phone may have a backlog on a throttled line.
 */
import type { Trace } from '../../../shared/sim/simulation.ts'
import { ROLLBACKS, SERVER_FAULTS } from '../database/faults.ts'
import { ServerPair } from '../database/server-pair.ts'
import { Subscribers } from '../harness/subscribers.ts'
import { OfflineStretches } from '../harness/offline-stretches.ts'
import { ThrottledBacklog } from '../harness/throttled-backlog.ts'
import { Violated } from '../harness/violated.ts'
import type { QuorumLossResult } from '../recovery/run.ts'
import { EncryptedDeployment } from './deployment.ts'
import { DECISIONS, heal, HOLDER_FAULTS, STORAGE_FAULTS, withoutTab, type Fault } from './faults.ts'
import { visitFromFrontPages } from './front-pages.ts'
import { LoneVisits } from './lone-visits.ts'
import { hasNames, Names } from './names.ts'
import { encryptedPhone } from './phone.ts'
import { replaceLink } from './replace-link.ts'
import { isKeeperOnlyVoter, Users } from './users.ts'

export interface EncryptedResult extends QuorumLossResult {
  readonly grants: number
  readonly reads: number
  readonly presses: number
}

type Faults = Readonly<Record<string, Fault>>

type Mix = readonly Faults[] | 'lone' | 'lone with damage'

const VISITS = 3
/** Multiples of this end with a backlog on a throttled line, unless they replace the link. Coprime to the mixes. */
const THROTTLED_EVERY = 5
/** Each search for a mutant runs the first seeds again, and has no use for that stage. */
const FIRST_THROTTLED_SEED = 15
/** A seed selects one row, and each visit draws from it. */
const MIXES: readonly Mix[] = [
  [HOLDER_FAULTS],
  [HOLDER_FAULTS, STORAGE_FAULTS, STORAGE_FAULTS],
  'lone',
  'lone with damage',
  [HOLDER_FAULTS, DECISIONS, DECISIONS],
  [STORAGE_FAULTS, DECISIONS],
]

const [OF_SERVERS, OF_DATABASE] = [withoutTab(SERVER_FAULTS), withoutTab(ROLLBACKS)]
const DATABASE_MIXES: readonly Mix[] = [
  [OF_SERVERS],
  [OF_SERVERS, OF_DATABASE, OF_DATABASE],
  [OF_SERVERS, HOLDER_FAULTS],
  [OF_DATABASE, STORAGE_FAULTS, DECISIONS],
  [OF_SERVERS, DECISIONS, DECISIONS],
  [OF_DATABASE, HOLDER_FAULTS],
  'lone',
  'lone with damage',
]

export async function runEncryptedSeed({
  seed,
  trace,
}: {
  readonly seed: number
  readonly trace?: Trace
}): Promise<EncryptedResult> {
  const deployment = new EncryptedDeployment(seed, trace)
  const users = new Users(deployment)
  const { prng } = users
  const mixes = deployment.server instanceof ServerPair ? DATABASE_MIXES : MIXES
  const mix = mixes[seed % mixes.length]!
  deployment.roundTrip = prng.pick([10, 40, 100, 200])
  deployment.server.writeTime = prng.pick([1, 5, 30])
  const subscribers = new Subscribers(deployment.simulation, () => deployment.tabs)
  const names = hasNames(seed) ? new Names(users) : null
  try {
    if (typeof mix === 'string') await new LoneVisits(users).run(mix === 'lone with damage')
    else await visitTogether(users, mix)
    subscribers.stop()
    names?.stop()
    await users.finish()
    await subscribers.check()
    const isKept = deployment.server.keeper !== null && deployment.loaded.every(isKeeperOnlyVoter)
    if (isKept) {
      await names?.check()
      await visitFromFrontPages(users)
      await users.finish()
    }
    await editOffline(users, isKept)
    // A reopened page may have finished its browser's earlier Stop (K13c).
    if (isKept && deployment.server.keeps && prng.chance(0.3)) await replaceLink(users, names)
    else if (seed >= FIRST_THROTTLED_SEED && seed % THROTTLED_EVERY === 0) await throttleBacklog(users)
  } catch (error) {
    if (!(error instanceof Violated)) throw error
  }
  const { simulation, clusters, unions, borrowed, restored, truth, server, agreement } = deployment
  const counts = { clusters, unions, borrowed, restored, survivors: truth.required.length, listed: truth.listed }
  const { violation, steps } = simulation
  return {
    seed,
    violation,
    steps,
    ...counts,
    grants: server.grants,
    reads: agreement.reads,
    presses: users.presses,
    offers: deployment.authors.offers,
  }
}

/** A new phone edits offline. A kept list needs no other tab for that. */
async function editOffline(users: Users, isKept: boolean): Promise<void> {
  const { deployment } = users
  const isAlone = isKept && deployment.server.keeps && deployment.simulation.prng('lone phone').chance(0.5)
  if (isAlone) for (const tab of deployment.loaded) tab.close()
  await new OfflineStretches(encryptedPhone(deployment, isKept)).run()
}

async function throttleBacklog({ deployment }: Users): Promise<void> {
  const other = deployment.simulation.prng('beside the throttled phone').pick(deployment.awake)
  await new ThrottledBacklog(encryptedPhone(deployment, false), other.page).run()
}

async function visitTogether(users: Users, mix: readonly Faults[]): Promise<void> {
  const { deployment, prng } = users
  const [first] = await users.start(prng.pick([1, 1, 2]))
  if (prng.chance(0.1)) await users.fill(first!, 30)
  deployment.newMachine()
  if (prng.chance(0.5)) deployment.newMachine(true)
  const mustContinue = mix.every((faults) => faults === HOLDER_FAULTS || faults === OF_SERVERS)
  for (let k = 0; k < VISITS; k++) await visit(users, prng.pick(mix), mustContinue)
  if (mustContinue) await crashTogether(users)
}

/** K45: all devices use the list long enough to be promoted, and crash at once. A newcomer must continue alone. */
async function crashTogether(users: Users): Promise<void> {
  const { deployment } = users
  await users.openEverywhere()
  for (let k = 0; k < 3; k++) {
    await users.agree(deployment.loaded)
    await users.wait(1_000)
  }
  for (const tab of deployment.loaded) tab.crash()
  await users.agree([await users.open(deployment.newMachine())])
  // A keeper without a majority would force a new cluster (K12), so availability alone does not show who voted.
  await users.expect('holder faults force no cluster', () => deployment.clusters === 1, 0)
}

/** `mustContinue`: every tab that reaches the server must get an edit agreed while the fault lasts. */
async function visit(users: Users, faults: Faults, mustContinue: boolean): Promise<void> {
  const { deployment, prng } = users
  for (const tab of deployment.loaded) if (prng.chance(0.5)) tab.close()
  await users.wait(prng.between(0, 300))
  const tabs = prng.pick([1, 2, 2, 3])
  while (deployment.loaded.length < tabs) {
    await users.open(prng.pick(deployment.browsers.filter(({ isGuest, pages }) => !isGuest || pages.length === 0)))
  }
  const take = users.contest()
  await users.wait(prng.pick([300, 3_000, 3_000]), () =>
    deployment.loaded.every(({ client }) => client.proposals.count === 0),
  )

  const [name, inject] = prng.pick(Object.entries(faults))
  const fault = (): void => {
    const tab = deployment.holder ?? deployment.loaded[0]
    if (tab === undefined) return
    deployment.simulation.trace(tab.page.name, `FAULT ${name}`)
    deployment.simulation.touch()
    inject(deployment, tab, prng)
  }
  deployment.trap = { stage: prng.pick(['sent', 'received', 'durable', 'acknowledged']), fault }
  take()
  await work(users)
  // Without a keeper nothing is appended.
  if (deployment.trap !== null) deployment.reached(deployment.trap.stage)
  await work(users)

  const connected = deployment.awake.filter(({ page }) => {
    const { up, down } = deployment.routeOf(page.machine)
    return up > 0 && down > 0
  })
  if (mustContinue) await users.agree(connected)
  else await users.wait(prng.between(0, 4_000))
  heal(deployment)
  await work(users)
}

async function work(users: Users): Promise<void> {
  for (const tab of users.deployment.awake) users.act(tab)
  await users.wait(users.prng.between(50, 400))
}
