/** Scripted runs of an encrypted list at a round trip of 100 ms. Each rejects if an invariant is violated. */
import type { Millis } from '../../../shared/host/ports.ts'
import { encodeLogRecord } from '../../../shared/keeper/encrypted/records.ts'
import { LEVELS } from '../../../shared/limits.ts'
import { recordSum } from '../../../shared/wire/hash.ts'
import { decodeRecord, encodeRecord } from '../../../shared/wire/journal-record.ts'
import { pack } from '../../../shared/wire/msgpack.ts'
import { joined } from '../../keeper/memory-log.ts'
import { EncryptedDeployment, journalsOn } from './deployment.ts'
import { heal } from './faults.ts'
import { beginVisit, expectStored } from './front-pages.ts'
import { STORE_KEY } from './secret.ts'
import type { ServerDisk } from './server.ts'
import { Users } from './users.ts'

export { runEncryptedSeed } from './run.ts'

async function start(devices: number) {
  const deployment = new EncryptedDeployment(1)
  const users = new Users(deployment)
  const tabs = await users.start(devices)
  const holder = deployment.holder!
  return { deployment, users, holder, other: tabs.find((tab) => tab !== holder) ?? holder }
}

/** Two phones take turns, and every third visit is joint. Returns what happened in the lone visits. */
export async function couple(visits: number) {
  const { deployment, users } = await start(2)
  const lone: { firstEdit: Millis; nextEdit: Millis; missing: number }[] = []
  let items = 2
  for (let visit = 0; visit < visits; visit++) {
    for (const tab of deployment.loaded) {
      users.prng.pick([() => tab.close(), () => tab.crash(), () => tab.page.crash()])()
    }
    await users.wait(users.prng.between(100, 600_000))
    const phones = visit % 3 === 0 ? deployment.browsers : [users.prng.pick(deployment.browsers)]
    for (const phone of phones) await users.open(phone)
    const tabs = deployment.loaded
    const firstEdit = await users.agree(tabs)
    await users.wait(300)
    const nextEdit = await users.agree(tabs)
    items += 2 * tabs.length
    const missing = items - tabs[0]!.client.replica.agreed.view().items.length
    if (tabs.length === 1) lone.push({ firstEdit, nextEdit, missing })
  }
  await users.finish()
  return lone
}

/** How long another tab's edit takes if the holder freezes after this pause. */
export async function takeover(pause: Millis): Promise<Millis> {
  const { deployment, users, holder, other } = await start(2)
  await users.wait(pause)
  holder.page.freeze()
  const time = await users.agree([other])
  heal(deployment)
  users.act(holder)
  await users.finish()
  return time
}

/** Two phones are locked and unlocked in turn. Returns how long each one's edit takes after the other was locked. */
export async function lockedInTurn(): Promise<readonly Millis[]> {
  const { deployment, users, holder, other } = await start(2)
  const times: Millis[] = []
  let [locked, used] = [holder, other]
  for (const pause of [3_000, 1_000, 1_000, 25_000, 1_000, 3_000]) {
    await users.wait(pause)
    locked.sleep(1_000)
    await users.wait(1_000)
    times.push(await users.agree([used]))
    await users.wait(pause)
    locked.thaw()
    ;[locked, used] = [used, locked]
  }
  heal(deployment)
  await users.finish()
  return times
}

/** Two devices open a list whose log takes ten seconds to read. Returns how often it was granted. */
export async function slowRead(): Promise<number> {
  const { deployment, users, holder, other } = await start(2)
  await users.fill(holder, 200)
  await users.agree([other])
  await users.wait(2_000)
  for (const tab of [other, holder]) tab.close()
  await users.wait(2_000)
  const { grants, disk } = deployment.server
  for (const machine of deployment.browsers) {
    deployment.routeOf(machine.index).down = joined(disk.records).length / 10_000
    await users.open(machine)
  }
  await users.agree(deployment.loaded, 60_000)
  await users.finish()
  return deployment.server.grants - grants
}

/** The holder must write a checkpoint of 200 kB over an uplink of 20 kB/s. Returns how often the log was granted. */
export async function slowCheckpoint(): Promise<number> {
  const { deployment, users, holder } = await start(1)
  await users.fill(holder, 200)
  await users.wait(2_000)
  holder.close()
  await users.wait(2_000)
  const { server } = deployment
  const { grants, disk } = server
  server.disk = { ...disk, records: [...disk.records, Uint8Array.of(0)] }
  deployment.routeOf(holder.page.machine).up = 20
  await users.agree([await users.open(deployment.browsers[0]!)], 60_000)
  await users.finish()
  return server.grants - grants
}

type Novelty = 'record version' | 'record contents' | 'journal version' | 'level'

/** Opens a log to which a newer build has appended. */
export async function newerLog(novelty: Novelty) {
  const { deployment, users, holder } = await start(1)
  const { server } = deployment
  holder.close()
  await users.wait(1_000)
  const records = [...server.disk.records, newerRecord(server.disk, novelty)]
  server.disk = { ...server.disk, records }
  const tab = await users.open(deployment.browsers[0]!)
  await users.wait(10_000)
  const isIntact = records.every((record, k) => server.disk.records[k] === record)
  return { problem: tab.holder.problem, keeper: server.keeper, grants: server.grants, isIntact }
}

function newerRecord(disk: ServerDisk, novelty: Novelty): Uint8Array {
  const previous = disk.records.at(-1)!
  if (novelty === 'record version') return encodeLogRecord(STORE_KEY, previous, [], 2)
  // Cast, because this build never writes such a change.
  if (novelty === 'record contents') return encodeLogRecord(STORE_KEY, previous, [['key', 1 as never]])
  const [node, journal] = [...journalsOn(disk)][0]!
  const number = Math.max(...journal.keys()) + 1
  const body = pack([number, 0, 2])
  const bytes = novelty === 'level' ? levelRecord(node, journal, number) : joined([recordSum(body), body])
  return encodeLogRecord(STORE_KEY, previous, [[`journal/${node}/${String(number).padStart(12, '0')}`, bytes]])
}

function levelRecord(node: string, journal: ReadonlyMap<number, Uint8Array>, number: number): Uint8Array {
  const saves = [...journal].map(([key, bytes]) => decodeRecord(key, bytes))
  const last = saves.flatMap((save) => (save.ok && 'entries' in save.value ? save.value.entries : [])).at(-1)!
  const index = last.index + 1
  const entries = [{ ...last, index, body: { type: 'level', level: LEVELS.max + 1 } } as const]
  return encodeRecord(number, {
    kind: 'save',
    term: last.term,
    votedFor: node,
    commitIndex: index,
    from: index,
    entries,
  })
}

/** Two edits are agreed during a visit. The second commit comes too soon after the first to be stored by itself (S11). */
export async function visitDuringEdits(): Promise<void> {
  // With an even seed, the page is killed as soon as its visit has ended.
  const deployment = new EncryptedDeployment(2)
  deployment.roundTrip = 10
  const users = new Users(deployment)
  const tabs = await users.start(2)
  const holder = deployment.holder!
  const other = tabs.find((tab) => tab !== holder)!
  const phone = deployment.machines[other.page.machine]!
  other.crash()
  await users.wait(2_000)
  const visit = await beginVisit(users, phone)
  for (let edits = 0; edits < 2; edits++) {
    await users.wait(100)
    await users.agree([holder])
  }
  await users.expect('the visit outlasts the edits', () => visit.end === undefined, 0)
  await users.expect('an undisturbed visit succeeds', () => visit.end === 'current')
  await expectStored(users, phone, holder.client.replica.lastApplied, users.prng)
}

/** A user presses Stop while the tab reads the log. Returns the number of clusters. */
export async function stopDuringRead(): Promise<number> {
  const { deployment, users, holder } = await start(1)
  holder.close()
  await users.wait(1_000)
  const tab = await users.open(deployment.browsers[0]!)
  await users.expect('the log is granted', () => deployment.server.keeper !== null)
  tab.stop()
  await users.wait(2_000)
  await users.finish()
  return deployment.clusters
}
