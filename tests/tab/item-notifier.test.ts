import { afterAll, afterEach, beforeEach, expect, test, vi } from 'vitest'
import { createAddress } from '../../client/network/web-push.ts'
import { ItemNotifier } from '../../client/tab/item-notifier.ts'
import { END } from '../../shared/list/commands.ts'
import { List } from '../../shared/list/list.ts'
import type { PushRequest } from '../../shared/signaling.ts'
import { MemoryClock } from '../support/memory-clock.ts'
import { PushService } from '../support/push-service.ts'

let service: PushService
beforeEach(async () => {
  vi.stubGlobal('location', new URL('https://lists.example.org/'))
  service = await PushService.start()
})
afterEach(() => service.close())

async function author() {
  const [clock, list] = [new MemoryClock(), new List()]
  const page = {
    isHidden: false,
    isOffline: false,
    hasPending: false,
    status: 201,
    recipients: [await createAddress(service.subscribe)],
  }
  const [requests, gone] = [[] as PushRequest[], [] as string[]]
  const send = async (request: PushRequest) => (requests.push(request), { ok: true, status: page.status })
  const notifier = new ItemNotifier({
    clock,
    author: () => 'Ben',
    list: () => list,
    hasPending: () => page.hasPending,
    isHidden: () => page.isHidden,
    isOffline: () => page.isOffline,
    recipients: () => page.recipients,
    channel: () => ({ offer: () => ({}), send }),
    handleGone: (address) => void gone.push(address),
  })
  let seq = 0
  /** Resolves once the message is encrypted. */
  const add = (...texts: string[]) => {
    const ids = texts.map(() => `s.${++seq}`)
    for (const [k, text] of texts.entries()) list.apply(7, { type: 'add', after: END, text }, { id: ids[k]! })
    return notifier.handleAgreed(ids)
  }
  const sent = () =>
    requests.map(({ endpoint, body }) => {
      const { added } = service.read({ channel: endpoint.split('/').at(-1)!, body: Buffer.from(body) }) as {
        added: { items: string[]; count: number }
      }
      return `${added.items.join()} of ${added.count}`
    })
  return { clock, list, page, notifier, add, sent, gone }
}

afterAll(() => void vi.unstubAllGlobals())

test('K18a: the first item is sent at once, and later ones together, without those that are done by then', async () => {
  const { clock, list, add, sent } = await author()
  await add('milk')
  await add('eggs')
  await add('jam', 'tea')
  expect(sent()).toEqual(['milk of 1'])
  list.apply(7, { type: 'check', id: 's.3', done: true }, { id: 't.1' })
  await clock.pass(31_000)
  await expect.poll(sent).toEqual(['milk of 1', 'eggs,tea of 2'])
  await clock.pass(31_000)
  await add('rye')
  expect(sent().at(-1)).toBe('rye of 1')
})

test('K18a: typing for a minute and then locking the phone sends three messages, which count every item', async () => {
  const { clock, notifier, add, sent } = await author()
  for (let k = 0; k < 15; k++) {
    await add(`${k}`)
    await clock.pass(4_000)
    await add() // Waits for the encryption that a timer has begun.
  }
  void notifier.flush()
  expect(sent()).toEqual(['0 of 1', '1,2,3 of 7', '8,9,10 of 7'])
})

test('K18a: a first item waits only three seconds for commands that stay pending', async () => {
  const { clock, page, add, sent } = await author()
  page.hasPending = true
  await add('milk')
  await clock.pass(3_000)
  await expect.poll(sent).toEqual(['milk of 1'])
})

test('K18a: an item that notified nobody does not delay the next one', async () => {
  const { page, add, sent } = await author()
  const recipients = page.recipients.splice(0)
  await add('milk')
  page.recipients = recipients
  await add('eggs')
  expect(sent()).toEqual(['eggs of 1'])
})

test('K18a: a paste that is agreed in several steps is one message', async () => {
  const { page, add, sent } = await author()
  page.hasPending = true
  await add('a', 'b')
  page.hasPending = false
  await add(...Array.from({ length: 48 }, (_, k) => `line ${k}`))
  expect(sent()).toEqual(['a,b,line 0 of 50'])
})

test('K18a: a page that closes sends its collected items before flush returns, and none twice', async () => {
  const { notifier, add, sent } = await author()
  await add('milk')
  await add('eggs')
  void add('jam')
  const flushed = notifier.flush()
  expect(sent()).toEqual(['milk of 1', 'eggs of 1'])
  await flushed
  expect(sent()).toEqual(['milk of 1', 'eggs of 1', 'jam of 1'])
})

test('K18a: collected items that fall due without a connection are sent once it is back', async () => {
  const { clock, page, notifier, add, sent } = await author()
  await add('milk')
  await add('eggs')
  page.isOffline = true
  await clock.pass(31_000)
  await notifier.flush()
  expect(sent()).toEqual(['milk of 1'])
  page.isOffline = false
  await clock.pass(31_000)
  await expect.poll(sent).toEqual(['milk of 1', 'eggs of 1'])
})

test('K18a: a hidden page collects no items', async () => {
  const { page, add, sent } = await author()
  await add('milk')
  page.isHidden = page.hasPending = true
  await add('eggs')
  expect(sent()).toEqual(['milk of 1', 'eggs of 1'])
})

test('K18b: the longest texts fit a message, each shortened to one line', async () => {
  const { list, add, sent } = await author()
  list.apply(7, { type: 'rename', name: '🛒'.repeat(100) }, { id: 't.1' })
  await add('🥛'.repeat(1_000), '"\u0001'.repeat(1_000), 'a\n\n b')
  expect(sent()).toEqual([`${'🥛'.repeat(79)}…,${'" '.repeat(39)}"…,a b of 3`])
})

test('K18c: a sender removes a malformed address and an ended one, but not a newer one or one whose service fails', async () => {
  const { page, add, gone } = await author()
  const [address] = page.recipients
  Object.assign(page, { isHidden: true, status: 500, recipients: ['malformed', '2.of a later build', address] })
  await add('milk')
  Object.assign(page, { status: 410, recipients: [address] })
  await add('eggs')
  await expect.poll(() => gone).toEqual(['malformed', address])
})

test('K18c: a sender whose own cryptography fails removes no address', async () => {
  const { add, sent, gone } = await author()
  vi.spyOn(crypto.subtle, 'generateKey').mockRejectedValueOnce(new DOMException('', 'OperationError'))
  await add('milk')
  expect([sent(), gone]).toEqual([[], []])
})
