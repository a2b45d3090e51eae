/** Readers of both the outbox and a log, while another tab moves an edit from the one to the other. */
import { expect, test } from 'vitest'
import { REPLICA } from '../../shared/limits.ts'
import { ListReplica } from '../../shared/list-client/list-replica.ts'
import { copyIfIncomplete } from '../../shared/list-client/own-copy.ts'
import { storedList, storedState } from '../../shared/list-client/stored-list.ts'
import type { SupervisorOptions } from '../../shared/supervisor/options.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { BrowsersFixture, texts } from '../supervisor/fixture.ts'
import { ROOM } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'

const COPY_SECRET = 'A'.repeat(22)
const MOMENTS = ['before', 'after'] as const

/** The list has milk, and salt waits in the outbox. A tab gets it agreed just before or after the outbox's first read. */
async function racingReader(moment: (typeof MOMENTS)[number]): Promise<SupervisorOptions> {
  const fixture = await BrowsersFixture.open()
  const first = await fixture.tab(fixture.laptop, 'a')
  await fixture.submit(first, add('milk'))
  first.leave()
  const options = fixture.options(fixture.laptop, 'reader')
  const { outbox } = options
  await outbox.put(ROOM, 'closed', 1, packCommand(add('salt')))
  const read = outbox.sessions.bind(outbox)
  outbox.sessions = async (room) => {
    outbox.sessions = read
    const early = await read(room)
    const tab = await fixture.tab(fixture.laptop, 'b')
    await fixture.until(() => texts(tab).includes('salt'))
    expect(await read(room)).toEqual([])
    return moment === 'after' ? early : []
  }
  return options
}

async function storedTexts(options: SupervisorOptions, room = ROOM): Promise<readonly string[] | undefined> {
  return (await storedList(options, room))?.items.map(({ text }) => text)
}

async function ownCopyTexts(options: SupervisorOptions): Promise<readonly string[] | undefined> {
  await copyIfIncomplete(options, ROOM, new ListReplica(REPLICA), () => COPY_SECRET)
  return storedTexts(options, keysOf(COPY_SECRET).room)
}

test.each(MOMENTS)(
  'K9: the stored list has an edit once if it is agreed just %s the outbox is read',
  async (moment) => {
    expect(await storedTexts(await racingReader(moment))).toEqual(['salt', 'milk'])
  },
)

test.each(MOMENTS)(
  'G23: the copy of an old list has an edit once if it is agreed just %s the outbox is read',
  async (moment) => {
    expect(await ownCopyTexts(await racingReader(moment))).toEqual(['salt', 'milk'])
  },
)

test('K9: the stored list has an edit that is made while the reader waits for a commit hint', async () => {
  const fixture = await BrowsersFixture.open()
  const { laptop } = await fixture.twoVoters()
  fixture.laptop.net.get('b')!.cut(['a'])
  void laptop.submit(packCommand(add('salt')))
  await fixture.pass(200)
  const options = fixture.options(fixture.laptop, 'reader')
  const read = storedTexts(options)
  await fixture.pass(500)
  await options.outbox.put(ROOM, 'other', 1, packCommand(add('tea')))
  await fixture.pass(1_000)
  expect(await read).toEqual(['tea', 'salt', 'milk'])
})

test('G23: the copy of an old list has an edit that left the outbox before its commit hint was saved', async () => {
  const fixture = await BrowsersFixture.open()
  const { laptop } = await fixture.twoVoters()
  const options = fixture.options(fixture.laptop, 'reader')
  const { session, nextSeq } = laptop.proposals
  fixture.laptop.net.get('b')!.cut(['a'])
  void laptop.submit(packCommand(add('salt')))
  await fixture.pass(200)
  laptop.leave()
  await fixture.pass(50)
  await options.outbox.settle(ROOM, session, nextSeq)
  await options.outbox.put(ROOM, session, nextSeq + 1, packCommand(add('tea')))
  expect((await storedState(options, ROOM))?.pending).toHaveLength(2)
  expect(await ownCopyTexts(options)).toEqual(['tea', 'salt', 'milk'])
})
