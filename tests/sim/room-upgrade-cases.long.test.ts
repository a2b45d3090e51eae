/** A page of version 2 comes to a room whose pages have version 1 and that has no keeper. */
import { expect, test } from 'vitest'
import { configurationOf } from '../../shared/raft/node.ts'
import type { SimPage } from '../../shared/sim/page.ts'
import { UpgradeBrowsers } from './room/upgrade-browsers.ts'

const [OLD, NEW] = [{ version: 1 }, { version: 2 }]

/** Each page has its own browser, and the first one leads. */
async function roomOf(count: number): Promise<readonly [UpgradeBrowsers, ...SimPage[]]> {
  const browsers = new UpgradeBrowsers(1)
  await browsers.createRoom(OLD)
  for (let k = 1; k < count; k++) browsers.openWith(OLD)
  await browsers.pass(5_000)
  return [browsers, ...browsers.pages]
}

async function expectToWrite(browsers: UpgradeBrowsers, page: SimPage): Promise<void> {
  const call = browsers.add(page)
  await browsers.pass(5_000)
  expect(browsers.simulation.violation).toBeNull()
  expect([call.answer?.[0], browsers.waitingOf(page)]).toEqual([0, null])
}

test.each([
  ['leads', 0],
  ['follows', 1],
])('O4a: a newer page writes within five seconds beside an old tab of its browser that %s', async (_, index) => {
  const [browsers, ...pages] = await roomOf(2)
  const page = browsers.openBeside(pages[index]!, NEW)
  await expectToWrite(browsers, page)
  expect(configurationOf(page.nodes[0]!).voters).toHaveLength(2)
})

test('O4a: a newer page writes within five seconds although the leader has just attempted a transfer', async () => {
  const [browsers, ada, ben] = await roomOf(2)
  for (const editor of [ben!, ada!]) {
    browsers.add(editor)
    await browsers.pass(3_000)
    expect(browsers.leaders.at(-1)).toBe(editor)
  }
  await expectToWrite(browsers, browsers.openWith(NEW))
})

test('O4a: a newer page writes within five seconds although its timers were late before it could vote', async () => {
  const [browsers, ada] = await roomOf(3)
  const page = browsers.openWith({ ...NEW, isSlow: true })
  const isCutOff = (from: { name: string }, to: { name: string }): boolean => [from.name, to.name].includes(page.name)
  browsers.network.block(isCutOff)
  await browsers.pass(6_000)
  browsers.network.free(isCutOff)
  expect(browsers.leaders.at(-1)).toBe(ada)
  await expectToWrite(browsers, page)
})

test('O4a: a newer page takes the vote of an older one if the room already has five voters', async () => {
  const [browsers] = await roomOf(5)
  const page = browsers.openWith(NEW)
  await expectToWrite(browsers, page)
  expect(configurationOf(page.nodes[0]!).voters).toHaveLength(5)
})

test('O4a: a newer guest, which cannot lead, waits for the state until an old page reloads', async () => {
  const [browsers, ada] = await roomOf(2)
  const guest = browsers.openWith(NEW, browsers.newMachine(true))
  const call = browsers.add(guest)
  await browsers.pass(5_000)
  expect([call.answer, browsers.waitingOf(guest)]).toEqual([undefined, { for: 'state' }])
  browsers.reloadWith(ada!, NEW)
  await expectToWrite(browsers, guest)
})

test('O4b: a newer page whose upgrade fails waits for nothing, and the old tab of its browser still writes', async () => {
  const [browsers, , ben] = await roomOf(2)
  const broken = browsers.openBeside(ben!, { ...NEW, failsUpgrade: true })
  await browsers.pass(5_000)
  await expectToWrite(browsers, ben!)
  expect(browsers.waitingOf(broken)).toBeNull()
  expect(browsers.leaders).not.toContain(broken)
})
