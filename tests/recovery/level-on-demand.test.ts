/** A list rises to level 6 only for a command that needs it, and only if every member supports that level. */
import { expect, test } from 'vitest'
import { CONFLICT_LEVEL, EAGER_LEVEL, SECTION_LEVEL } from '../../shared/limits.ts'
import { commandId, END, type Command, type CommandResult } from '../../shared/list/commands.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { pendingCommands } from '../../shared/list-client/pending-commands.ts'
import { packUnion } from '../../shared/list-client/union-plan.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { BrowsersFixture, texts } from '../supervisor/fixture.ts'
import { Machine } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'

/** A list at level 4 on a laptop whose build supports levels up to `max`, and a phone that has joined it. */
async function joined(max: number): Promise<{ fixture: BrowsersFixture; laptop: ListClient; phone: ListClient }> {
  const fixture = await BrowsersFixture.open(5)
  const options = fixture.options(fixture.laptop, 'a')
  const opened = ListClient.open(
    { ...options, replication: { ...options.replication, levels: { min: 1, max } } },
    () => {},
  )
  await fixture.pass(50)
  const laptop = await opened
  await fixture.submit(laptop, add('bags'))
  const phone = await fixture.tab(fixture.phone, 'b')
  await fixture.until(
    () => texts(phone).length === 1 && phone.status.voters.length === 2 && phone.replica.level === EAGER_LEVEL,
  )
  return { fixture, laptop, phone }
}

/** Submits a heading, an item under it and an item at the start. The results are added to the array as they arrive. */
function addSection(client: ListClient): readonly CommandResult[] {
  const section = commandId(client.proposals.session, client.proposals.nextSeq)
  const commands: readonly Command[] = [
    { type: 'add', after: END, text: 'Dairy', heading: true },
    { type: 'add', after: section, section, text: 'milk' },
    { type: 'add', after: null, text: 'cash' },
  ]
  const results: CommandResult[] = []
  for (const command of commands) void client.submit(packCommand(command)).then((result) => results.push(result))
  return results
}

test('C32a: the first heading raises a list to level 6, and is readable while it is pending', async () => {
  const { fixture, laptop, phone } = await joined(SECTION_LEVEL)
  addSection(phone)
  expect(pendingCommands(phone)[0]?.command).toMatchObject({ text: 'Dairy', heading: true })
  await fixture.until(() => texts(laptop).length === 4)
  expect([laptop.replica.level, texts(laptop), laptop.replica.agreed.hasHeadings]).toEqual([
    6,
    ['cash', 'bags', 'Dairy', 'milk'],
    true,
  ])
})

test('C32b: beside an older member a heading is added as an item, a sort is refused, and later commands are applied', async () => {
  const { fixture, phone } = await joined(CONFLICT_LEVEL)
  const results = addSection(phone)
  const sorted = phone.submit(packCommand({ type: 'sort', salt: 0, keys: new Uint8Array() }))
  await fixture.submit(phone, { type: 'rename', name: 'Shop' })
  expect([...results, await sorted]).toMatchObject([
    { ok: true },
    { ok: true },
    { ok: true },
    { ok: false, reason: 'skipped' },
  ])
  expect([phone.replica.level, texts(phone)]).toEqual([EAGER_LEVEL, ['cash', 'bags', 'Dairy:', 'milk']])
})

test('C32a: a recorded conflict raises a list to level 5 and no further', async () => {
  const { fixture, phone } = await joined(SECTION_LEVEL)
  void phone.submit(packUnion(['a closed conflict'], 0)[0]!)
  await fixture.until(() => phone.replica.conflicts.isClosed('a closed conflict'))
  expect(phone.replica.level).toBe(CONFLICT_LEVEL)
})

test("C32a, G13a: a merged copy's recorded conflict raises the list once the older member has been upgraded", async () => {
  const { fixture, laptop, phone } = await joined(EAGER_LEVEL)
  const third = await fixture.tab(new Machine(), 'c')
  await fixture.until(() => phone.status.voters.length === 3)
  fixture.laptop.net.get('b')!.cut(['a', 'c'])
  await fixture.until(() => phone.canForceNewCluster)
  await phone.forceNewCluster()
  const use = [{ type: 'delete', id: phone.replica.agreed.view().items[0]!.id }] as const
  void phone.submit(packUnion([{ id: 'conflict', what: 'presence', use, authors: [], dismissedBy: [] }], 0)[0]!)
  await fixture.until(() => phone.replica.level === CONFLICT_LEVEL)
  fixture.laptop.net.get('b')!.heal()
  await fixture.until(() => fixture.conflictsIn(fixture.phone).length > 0)
  expect(third.replica.level).toBe(EAGER_LEVEL)

  laptop.leave()
  await fixture.tab(fixture.laptop, 'a-upgraded')
  await fixture.until(() => third.replica.conflicts.find('conflict') !== null)
  await fixture.until(() => fixture.phone.storage.journals.size === 1)
})
