/** A script's calls against a real server. */
import { globalAgent } from 'node:https'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { createAddress } from '../../client/network/web-push.ts'
import { bytesOf } from '../../client/tab/encode-command.ts'
import { edit, failureIn } from '../../library/list/edit.ts'
import { show } from '../../library/list/show.ts'
import { visitList } from '../../library/list/visit.ts'
import { addressOf } from '../../library/list/address.ts'
import { LIMITS } from '../../shared/limits.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { END, type Command } from '../../shared/list/commands.ts'
import { configurationOf } from '../../shared/raft/node.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { start } from '../server/fixture.ts'
import { newFolder } from '../server/folders.ts'
import { holder, roomHolder, storeSocket } from '../server/store-socket.ts'
import { PushService } from '../support/push-service.ts'
import { listOnServer, NO_DEADLINE } from './fixture.ts'

const PATIENTLY = { timeout: 60_000 }
const numbered = (count: number) => Array.from({ length: count }, (_, k) => `Item ${k}`)
const linkAt = ({ port }: { port: number }, { secret }: { secret: string }) => `http://localhost:${port}/#${secret}`

async function expectBothToFail(link: string, code: string): Promise<void> {
  await expect(show(link, NO_DEADLINE)).rejects.toMatchObject({ code, exitCode: 1 })
  await expect(edit('add', link, ['Jam'], NO_DEADLINE)).rejects.toMatchObject({ code, exitCode: 1 })
}

describe.each(['unkept', 'readable', 'encrypted'] as const)('a script on a list that is %s', (kind) => {
  test('K66a: adds, ticks and unticks by text, and needs no tab if the list is kept', async () => {
    const { phone, add, check, shown } = await listOnServer(kind)
    if (kind !== 'unkept') phone.close()
    expect(await add('Milk', 'tea', 'Eggs')).toEqual(['added', 'unchanged', 'added'])
    expect(await check('milk', 'Tea', 'Jam')).toEqual(['ticked', 'ticked', 'missing'])
    expect(await add('MILK')).toEqual(['unticked'])
    expect(await shown()).toEqual(['✓Tea', 'Milk', 'Eggs'])
  })

  test('K66c: succeeds ten times at once', async () => {
    const { phone, add, shown } = await listOnServer(kind)
    if (kind !== 'unkept') phone.close()
    expect(await Promise.all(numbered(10).map((text) => add(text)))).toEqual(numbered(10).map(() => ['added']))
    expect((await shown()).toSorted()).toEqual([...numbered(10), 'Tea'])
  })

  test('K66c: is a member that can never vote, and no page takes it for a server', async () => {
    const { phone, link } = await listOnServer(kind)
    await visitList(await addressOf(link), NO_DEADLINE, async ({ client: { status } }) => {
      const { host } = phone.client
      const learner = () => configurationOf(host.main!).learners.find(({ node }) => node === status.id)
      await expect.poll(learner, PATIENTLY).toMatchObject({ votes: false })
      const hello = () => host.routes.peers.find(({ tab }) => tab === status.tab)?.hello
      await expect.poll(hello, PATIENTLY).toMatchObject({ device: 'computer', seen: false })
    })
  })

  test('K66b: says that the link was replaced', async () => {
    const { phone, link } = await listOnServer(kind)
    await phone.client.link.replace()
    await expectBothToFail(link, 'replaced')
  })
})

test('K66c: a script does not wait three seconds for a direct link to a leader that is not the oldest tab', async () => {
  const { browser, phone, secret, link, add } = await listOnServer('unkept')
  await visitList(await addressOf(link), NO_DEADLINE, async ({ client: oldest }) => {
    phone.close()
    const leader = await browser.open(secret)
    onTestFinished(() => leader.close())
    await leader.add('Jam')
    await oldest.read('linearizable')
    const duration = async () => {
      const since = performance.now()
      await add('Milk')
      return performance.now() - since
    }
    await expect.poll(duration, { timeout: 20_000 }).toBeLessThan(3_000)
  })
})

test('K66a: an added item returns to its section, also with another amount', async () => {
  const { phone, add, link } = await listOnServer('encrypted', [])
  const submit = (command: Command) => phone.client.submit(bytesOf(command, phone.client.replica.level))
  await submit({ type: 'add', after: END, text: 'Dairy', heading: true })
  await add('Milk', '6 eggs', 'Butter')
  await submit({ type: 'add', after: END, text: 'Other', heading: true })
  await submit({ type: 'delete', id: phone.client.replica.agreed.view().items[1]!.id })
  await add('milk', 'Soap', '12 eggs')
  const { items } = await show(link, NO_DEADLINE)
  expect(items.map(({ section, text }) => `${section}: ${text}`).join()).toBe(
    'Dairy: 6 eggs,Dairy: 12 eggs,Dairy: Butter,Dairy: milk,Other: Soap',
  )
})

test('K66a: a call notifies a subscribed phone once, of the items that it has added', async () => {
  const service = await PushService.start()
  onTestFinished(() => service.close())
  globalAgent.options.ca = service.pem
  const { phone, add, check } = await listOnServer('encrypted', ['Tea'], { push: { hosts: [service.host] } })
  const [address, { machine }] = [await createAddress(service.subscribe), phone.client.host.options]
  await phone.client.submit(packCommand({ type: 'subscribe', machine, address }))
  phone.close()
  await check('Tea')
  await add('Milk', 'Tea')
  await expect
    .poll(() => service.received.map((push) => service.read(push)), PATIENTLY)
    .toMatchObject([{ title: 'Camping', added: { by: 'Script', items: ['Milk', 'Tea'], count: 2 } }])
})

test('K66d: reading an encrypted list neither joins it nor takes its log', async () => {
  const { phone, server, shown } = await listOnServer('encrypted')
  phone.close()
  const { joined, 'store-grants': grants } = server.counts()
  expect(await shown()).toEqual(['Tea'])
  expect(server.counts()).toMatchObject({ joined, 'store-grants': grants })
})

test('K66b: a full list takes the lines that fit, and names the others', async () => {
  const { link } = await listOnServer('readable', numbered(LIMITS.items - 1))
  const results = await edit('add', link, ['Milk', 'Eggs'], NO_DEADLINE)
  expect(results.map(({ result }) => result)).toEqual(['added', 'full'])
  expect(failureIn(results)).toMatchObject({ code: 'full', exitCode: 1, status: 422 })
})

test("K66b: a list that nobody has, a room's link, a damaged log and a stopped server are named before the deadline", async () => {
  const server = await start({}, { keep: newFolder() })
  const [room, damaged] = [await roomHolder(server), await holder(server)]
  await damaged.send({ type: 'release' })
  await expectBothToFail(linkAt(server, { secret: 'A'.repeat(22) }), 'nobody')
  await expectBothToFail(linkAt(server, room), 'room')
  await expectBothToFail(linkAt(server, damaged), 'unreadable')
  expect(await damaged.log()).toBe('first')
  await server.close()
  await expectBothToFail(linkAt(server, room), 'unreachable')
})

test('K66b: a list with too many tabs is named at the deadline', async () => {
  const [server, deadline] = [await start({ roomTabs: 1 }), new AbortController()]
  const editing = edit('add', linkAt(server, await storeSocket(server)), ['Jam'], deadline.signal)
  await expect.poll(() => server.counts()['connected'], PATIENTLY).toBeGreaterThan(2)
  deadline.abort()
  await expect(editing).rejects.toMatchObject({ code: 'too-many-tabs' })
})

test.each([
  ['before the command is sent is a failure', 'read', { exitCode: 1 }, ['added']],
  ['after the command is sent is an unknown outcome', 'submit', { code: 'unknown', exitCode: 3 }, ['unchanged']],
] as const)('K66b: a deadline %s, and a repeat leaves one item', async (_, method, failure, repeated) => {
  const { link, add, shown } = await listOnServer('unkept')
  const deadline = new AbortController()
  const spy = vi.spyOn(ListClient.prototype, method).mockImplementation(function (this: ListClient, argument: unknown) {
    spy.mockRestore()
    void this[method](argument as never).then(() => deadline.abort())
    return new Promise<never>(() => {})
  })
  await expect(edit('add', link, ['Milk'], deadline.signal)).rejects.toMatchObject(failure)
  expect(await add('Milk')).toEqual(repeated)
  expect(await shown()).toEqual(['Tea', 'Milk'])
})
