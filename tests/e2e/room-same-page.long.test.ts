/** Several calls of `openRoom` in one page, the option `as`, and the page's URL under a router. */
import type { Page } from 'playwright-core'
import { afterAll, expect, test } from 'vitest'
import { RoomEnvironment, SEATS, type SomeRoom } from '../support/room-tab.ts'

declare const room: SomeRoom

const environment = new RoomEnvironment()
afterAll(() => environment.close())

/** Runs statements in the page, where `seats` holds the test app's options. */
const run = (page: Page, statements: string): Promise<unknown> =>
  page.evaluate(`(async (seats) => { ${statements} })(${SEATS})`)
const DICE = '{ start: { seats: {}, count: 0 }, commands: { roll: () => 6 } }'
const TABS = `(await navigator.locks.query()).held.filter(({ name }) => name.startsWith('tab:')).length`

function warningsOf(page: Page): readonly string[] {
  const warnings: string[] = []
  page.on('console', (message) => message.type() === 'warning' && warnings.push(message.text()))
  return warnings
}

async function linkAfter(page: Page, navigate: () => Promise<unknown>): Promise<unknown> {
  await Promise.all([page.waitForEvent('load'), navigate()])
  return page.evaluate('opened.then(({ link }) => new URL(link).hash)')
}

test('O17: a second openRoom in a page replaces the commands without a second member, and each handle leaves only for itself', async () => {
  const { page } = await environment.open('A', 'Ada')
  const warnings = warningsOf(page)
  await run(
    page,
    `room.show({ name: 'Ada L.' }); window.second = await openRoom({ ...seats, commands: { take: seats.commands.take, count: (state) => (state.count += 10), fresh: () => 'new' } })`,
  )
  expect(
    await run(
      page,
      `return [await room.do.count(), await second.do.fresh(), await room.do.where(), second.me.name, ${TABS}]`,
    ),
  ).toEqual([10, 'new', 'Ada', 'Ada L.', 1])
  await run(page, 'await second.leave(); await second.leave()')
  await expect(run(page, 'await second.do.count()')).rejects.toThrow('left the room')
  expect(await run(page, 'return room.do.count()')).toBe(20)
  await run(page, 'await room.leave()')
  await expect.poll(() => run(page, `return ${TABS}`)).toBe(0)
  expect(await run(page, 'return (await openRoom(seats)).do.count()')).toBe(21)
  expect(warnings).toEqual([])
  await page.close()
})

test('open, leave and open at once, as under StrictMode, create a single room that stays open', async () => {
  const { page } = await environment.open('A', 'Ada', '', SEATS.replace('start:', "link: '', start:"))
  const statements = `
    const first = openRoom(seats)
    const left = first.then((one) => one.leave())
    const second = await openRoom(seats)
    await left
    return [(await first).link === second.link, second.link === location.href, second.link === room.link, await second.do.count()]`
  expect(await run(page, statements)).toEqual([true, true, false, 1])
  await page.close()
})

test('O17: a second openRoom with a higher version upgrades the room, and a pending command still answers its caller', async () => {
  const { page } = await environment.open('A', 'Ada')
  const warnings = warningsOf(page)
  const statements = `
    const pending = room.do.take(1)
    const second = await openRoom({ ...seats, version: 2, upgrade(state) { state.count += 100 } })
    return [await pending, await second.do.count(), await room.do.count(), room.waiting]`
  expect(await run(page, statements)).toEqual([{ yours: 1 }, 101, 102, null])
  expect(warnings).toEqual([])
  await page.close()
})

test('O17: a second openRoom in a page adds timers and onPeople to a running room', async () => {
  const { page } = await environment.open('A', 'Ada')
  await run(
    page,
    `await openRoom({ ...seats, timers: { count: () => 1 }, onPeople(state, people) { state.seats[0] = people[0].name } })`,
  )
  await expect.poll(() => run(page, 'return room.state')).toEqual({ seats: { 0: 'Ada' }, count: 1 })
  await page.close()
})

test('O18: `as` opens a room as another person with its own storage and vote, and stays out of the link', async () => {
  const { page } = await environment.open('A', 'Ada')
  await run(
    page,
    `history.replaceState(null, '', location.href.replace('#', '&as=b:n#')); window.ben = await openRoom({ ...seats, as: 'b:n' })`,
  )
  await expect.poll(() => run(page, 'return room.people.length')).toBe(2)
  const id = await run(page, 'await ben.do.take(1); return ben.me.id')
  expect(await run(page, 'return room.do.take(1)')).toEqual({ takenBy: id })
  expect(await run(page, 'return ben.link')).toBe(await page.evaluate(() => room.link))
  expect(page.url()).toContain('as=b:n')
  const elsewhere = await environment.open('A', 'Ada', page.url(), SEATS.replace('start:', "as: 'b:n', start:"))
  expect((await elsewhere.view()).people[0]!.id).toBe(id)
  expect(await run(page, 'await room.leave(); return ben.do.count()')).toBe(1)
  await page.close()
  // Only a voter with its own copy can continue alone after a reload.
  await elsewhere.page.reload()
  expect(await elsewhere.page.evaluate('opened.then((room) => room.do.take(1))')).toEqual({ takenBy: id })
  await elsewhere.page.close()
})

test('a second app in the same page is warned about, and the commands of both work', async () => {
  const { page } = await environment.open('A', 'Ada')
  const warnings = warningsOf(page)
  expect(
    await run(page, `const dice = await openRoom(${DICE}); return [await dice.do.roll(), await room.do.count()]`),
  ).toEqual([6, 1])
  await expect.poll(() => warnings).toEqual([expect.stringMatching(/two apps .* \[take, count, .*\] and \[roll\]/)])
  await page.close()
})

test("another app's link is warned about, by the commands of a connected member or by the stored state", async () => {
  const { page } = await environment.open('A', 'Ada')
  const warnings = warningsOf(page)
  const link = page.url()
  const extended = await environment.open(
    'A',
    'Ben',
    link,
    SEATS.replace('commands: {', "as: 'ben', commands: { more() {},"),
  )
  await expect.poll(() => run(page, 'return room.people.length')).toBe(2)
  expect(warnings).toEqual([])
  const dice = await environment.open('A', 'Cy', link, DICE.replace('start:', "as: 'cy', start:"))
  await expect.poll(() => warnings).toEqual([expect.stringContaining('[roll]')])
  await Promise.all([extended.page.close(), dice.page.close()])
  const statements = `const own = await openRoom({ ...seats, link: '' }); await own.leave()
    await openRoom({ start: { board: [] }, commands: {}, link: own.link })`
  await run(page, statements)
  await expect.poll(() => warnings[1]).toContain('[board] and [seats, count]')
  await page.close()
})

test.each(['pushState', 'replaceState'])(
  'after history.%s the room stays in the URL and survives a reload',
  async (method) => {
    const { page } = await environment.open('A', 'Ada')
    const { hash } = new URL(page.url())
    await run(page, `history.${method}({ route: 1 }, '', '/results' + location.search)`)
    await page.waitForURL((url) => url.pathname === '/results' && url.hash === hash)
    expect(await run(page, 'return history.state')).toEqual({ route: 1 })
    expect(await linkAfter(page, () => page.reload())).toBe(hash)
    expect(await linkAfter(page, () => page.goto(page.url().split('#')[0]!))).not.toBe(hash)
    await page.close()
  },
)

test('an app still gets a new room if it removes the fragment and reloads, or routes elsewhere and leaves', async () => {
  const { page } = await environment.open('A', 'Ada')
  const { hash } = new URL(page.url())
  const second = await linkAfter(page, () =>
    run(page, `history.replaceState(null, '', location.search); location.reload()`),
  )
  expect(second).not.toBe(hash)
  await run(page, `history.pushState(null, '', '/home')`)
  await page.waitForURL(/home#/)
  expect(await run(page, 'await room.leave(); return location.hash')).toBe('')
  await page.close()
})

test("O21: a page that routes to another room's link after openRoom, as under a loader, joins that room", async () => {
  const [ada, { page }] = [await environment.open('A', 'Ada'), await environment.open('A', 'Ada')]
  await ada.do('count')
  const { hash } = new URL(ada.page.url())
  expect(
    await linkAfter(page, () => run(page, `history.pushState(null, '', '/play' + location.search + '${hash}')`)),
  ).toBe(hash)
  expect(await run(page, 'return room.do.count()')).toBe(2)
  await Promise.all([ada.page.close(), page.close()])
})

test('O21: an app that routes to another room and then opens it is not reloaded', async () => {
  const [other, { page }] = [await environment.open('C', 'Cy'), await environment.open('C', 'Cy')]
  const warnings = warningsOf(page)
  await page.clock.install()
  await run(page, `history.pushState(null, '', '${other.page.url()}'); window.second = await openRoom(seats)`)
  await page.clock.runFor(3_000)
  expect([await run(page, 'return second.link'), warnings]).toEqual([other.page.url(), []])
  await Promise.all([other.page.close(), page.close()])
})

test("O21: room.link and its snapshots follow the page's address, while a second handle keeps the address of its `link`", async () => {
  const { page } = await environment.open('A', 'Ada')
  const { origin, hash } = new URL(page.url())
  const statements = `
    const second = await openRoom({ ...seats, link: '/play${hash}' })
    let shown
    room.subscribe((snapshot) => (shown = snapshot))
    history.pushState(null, '', '/game')
    await null
    return [room.link, shown.link, second.link, shown.secret, shown === room.getSnapshot()]`
  const [game, play] = [`${origin}/game${hash}`, `${origin}/play${hash}`]
  expect(await run(page, statements)).toEqual([game, game, play, hash.slice(1), true])
  await page.close()
})

test('O30: a call with another `person`, or with none, ends the earlier room objects instead of changing their person', async () => {
  const app = `{ start: {}, commands: { who: (state, _, { by }) => by }, link: '' }`
  const { page } = await environment.open('A', 'Ada')
  const statements = `
    const who = (one) => one.do.who().catch(({ message }) => message)
    const admin = await openRoom({ ...${app}, person: 'admin', me: { role: 'admin' } })
    const openAs = (person) => openRoom({ ...${app}, link: admin.secret, person })
    const pending = who(admin)
    const ada = await openAs('ada')
    const seen = { pending: await pending, ada: [await who(ada), ada.me], admin: [await who(admin), admin.me.id] }
    // React's effect calls openRoom before the previous one has resolved and left.
    const left = openAs('ben').then((one) => one.leave())
    const signedOut = await openAs(undefined)
    await left
    const isBrowser = (await who(signedOut)) === signedOut.browserId
    await signedOut.leave()
    return { ...seen, isBrowser, afterLeave: await who(await openAs('cy')) }`
  expect(await run(page, statements)).toEqual({
    pending: 'admin',
    ada: ['ada', { id: 'ada', isMe: true }],
    admin: [expect.stringContaining('another `person`'), 'admin'],
    isBrowser: true,
    afterLeave: 'cy',
  })
  await page.close()
})

test("K68h: the console's preview of a room and of a snapshot lacks the secret", async () => {
  const { page } = await environment.open('A', 'Ada')
  const devtools = await page.context().newCDPSession(page)
  const secret = await page.evaluate(() => room.link.slice(-22))
  for (const expression of ['room', 'room.getSnapshot()']) {
    const { result } = await devtools.send('Runtime.evaluate', { expression, generatePreview: true })
    const expanded = await devtools.send('Runtime.getProperties', { objectId: result.objectId!, ownProperties: true })
    expect(expanded.result.map(({ name }) => name)).toContain('secret')
    expect(JSON.stringify([result, expanded])).not.toContain(secret)
  }
  await page.close()
})
