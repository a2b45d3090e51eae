/** Lists that were stored at a low level, and builds that differ in their highest level. */
import { expect, test } from 'vitest'
import { LEVELS, PAST_LEVEL, TAKE_LEVEL } from '../../shared/limits.ts'
import type { ListClient } from '../../shared/list-client/list-client.ts'
import { pendingCommands } from '../../shared/list-client/pending-commands.ts'
import { commandId, END, type Command } from '../../shared/list/commands.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { BrowsersFixture, texts } from '../supervisor/fixture.ts'
import { allowHeldLevel } from '../supervisor/held-level.ts'
import { Machine } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'

const DAIRY: Command = { type: 'add', after: END, text: 'Dairy', heading: true }

/** Ends these tabs without a farewell, so that the configuration stays as it is. */
async function crash(fixture: BrowsersFixture, ...tabs: readonly ListClient[]): Promise<void> {
  for (const { host } of tabs) {
    const transport = fixture.laptop.net.get(host.options.tab)!
    transport.close()
    transport.farewell = () => {}
  }
  for (const tab of tabs) tab.leave()
  await fixture.pass(100)
}

/** Three voters of builds with this highest level, which have the item `milk`. */
async function threeVoters(level: number) {
  const fixture = await BrowsersFixture.open(5)
  fixture.maxLevel = level
  const { laptop, phone } = await fixture.twoVoters()
  const tablet = new Machine()
  const tabs = [laptop, phone, await fixture.tab(tablet, 'c')] as const
  await fixture.until(() => tabs.every(({ status, replica }) => status.voters.length === 3 && replica.level === level))
  await fixture.pass(1_000)
  fixture.maxLevel = LEVELS.max
  return { fixture, tablet, tabs }
}

test.each([2, 3, 4, 5, 6])(
  'C12: a list stored at level %i rises to the newest and takes a heading, although a voter of that level is absent',
  async (level) => {
    const { fixture, tabs } = await threeVoters(level)
    await crash(fixture, ...tabs)
    const [laptop, phone] = [await fixture.tab(fixture.laptop, 'd'), await fixture.tab(fixture.phone, 'e')]
    expect(await fixture.submit(phone, DAIRY)).toMatchObject({ ok: true })
    await fixture.until(() => laptop.replica.agreed.hasHeadings)
    expect([laptop.replica.level, texts(laptop)]).toEqual([LEVELS.max, ['milk', 'Dairy']])
    expect(laptop.status.voters).toHaveLength(3)
  },
)

test('C21: a heading and the edits after it stay pending while the leader holds the level down for an absent member', async () => {
  const { fixture, tabs } = await threeVoters(PAST_LEVEL)
  await crash(fixture, ...tabs)
  const release = allowHeldLevel()
  const [laptop, phone] = [await fixture.tab(fixture.laptop, 'd'), await fixture.tab(fixture.phone, 'e')]
  await fixture.until(() => [laptop, phone].some(({ status }) => status.role === 'leader'))
  const follower = laptop.status.role === 'leader' ? phone : laptop
  const section = commandId(follower.proposals.session, follower.proposals.nextSeq)
  const commands: readonly Command[] = [DAIRY, { type: 'add', after: section, section, text: 'cream' }, add('tea')]
  for (const command of commands) void follower.submit(packCommand(command))
  await fixture.pass(5_000)
  expect([follower.replica.level, pendingCommands(follower).map(({ command }) => command)]).toEqual([
    PAST_LEVEL,
    commands,
  ])

  release()
  await fixture.until(() => follower.proposals.count === 0)
  expect([texts(follower), follower.replica.agreed.hasHeadings]).toEqual([['tea', 'milk', 'Dairy', 'cream'], true])
})

test('C13: a tab below level 7 is refused and told to reload, even if it hosts a voter', async () => {
  const { fixture, tablet, tabs } = await threeVoters(6)
  await crash(fixture, ...tabs)
  const laptop = await fixture.tab(fixture.laptop, 'd')
  fixture.maxLevel = 6
  const older = await fixture.tab(tablet, 'e')
  await fixture.until(() => older.host.refusedBy === 'protocol')
  expect([texts(older), laptop.host.hasRefusedOlder]).toEqual([['milk'], true])
})

test.each([
  ['asks for the list', false],
  ['waits in another cluster', true],
])('C13: a leaderless guest at a newer level refuses an empty page that %s', async (_, isElsewhere) => {
  const fixture = await BrowsersFixture.open()
  fixture.maxLevel = LEVELS.max + 1
  const laptop = await fixture.tab(fixture.laptop, 'a')
  await fixture.submit(laptop, add('milk'))
  const guest = await fixture.tab(new Machine(), 'g', () => {}, {}, null)
  await fixture.until(() => texts(guest).length === 1 && guest.replica.level === LEVELS.max + 1)
  laptop.leave()
  fixture.laptop.net.crash('a')
  if (isElsewhere) await fixture.phone.newcomer('empty', 'f'.repeat(32))
  fixture.maxLevel = LEVELS.max
  const older = await fixture.tab(fixture.phone, 'b')
  await fixture.until(() => older.host.refusedBy === 'protocol')

  older.leave()
  fixture.maxLevel = LEVELS.max + 1
  const again = await fixture.tab(fixture.phone, 'c')
  await fixture.until(() => again.canForceNewCluster)
  await again.forceNewCluster()
  await fixture.until(() => texts(again).join() === 'milk')
})

test('C13: a voter that lacks a level above 7 is not refused, because the others may need its vote', async () => {
  const { fixture, tablet, tabs } = await threeVoters(LEVELS.max + 1)
  const [laptop, phone, third] = tabs
  await crash(fixture, third)
  const again = await fixture.tab(tablet, 'd')
  await fixture.pass(3_000)
  expect([again.replica.stop?.type, again.host.refusedBy]).toEqual(['level', null])
  fixture.laptop.net.get('a')!.cut(['b', 'd'])
  laptop.leave()
  await fixture.until(() => phone.status.role === 'leader')
})

test('C19, G7: a take in a stored log is merged into a list that was stored at a level without takes', async () => {
  const fixture = await BrowsersFixture.open(5)
  fixture.maxLevel = TAKE_LEVEL - 1
  const { laptop, phone } = await fixture.twoVoters()
  await crash(fixture, laptop, phone)
  fixture.maxLevel = TAKE_LEVEL
  const alone = await fixture.tab(fixture.phone, 'c')
  await fixture.until(() => alone.canForceNewCluster)
  await alone.forceNewCluster()
  await fixture.until(() => alone.replica.level === TAKE_LEVEL)
  const { id } = alone.replica.agreed.view().items[0]!
  await fixture.submit(alone, { type: 'take', id, taken: true, from: null })
  await crash(fixture, alone)

  fixture.maxLevel = LEVELS.max
  const home = await fixture.tab(fixture.laptop, 'd')
  await fixture.until(() => home.canForceNewCluster || home.status.role === 'leader')
  if (home.canForceNewCluster) await home.forceNewCluster()
  await fixture.submit(home, add('tea'))
  const back = await fixture.tab(fixture.phone, 'e')
  const isMerged = (tab: ListClient): boolean =>
    texts(tab).length === 2 && tab.replica.agreed.order.find(id)?.item.holder !== undefined
  await fixture.until(() => isMerged(home) && isMerged(back) && fixture.phone.storage.journals.size === 1)
  expect(back.conflicts).toEqual([])
})
