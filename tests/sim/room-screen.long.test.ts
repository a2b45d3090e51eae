/** Rooms with a screen, which is a page that was opened with `keeper: true`. */
import { expect, onTestFinished, test } from 'vitest'
import type { BrowserTab } from '../../shared/sim/page.ts'
import { COMPANIONS, Party, runScreenSeed } from './room/screen-run.ts'
import { COUNTS } from './seed-counts.ts'

const SEEDS = Array.from({ length: Math.max(COMPANIONS.length, COUNTS.counted) }, (_, k) => k + 1)

test.each(SEEDS)(
  'O22: a countdown never waits for phones, and losing the screen loses no command (seed %i)',
  async (seed) => {
    expect((await runScreenSeed({ seed })).violation).toBeNull()
  },
)

test('A17: a fifth phone does not take the extra vote of a screen that is still catching up', async () => {
  expect((await runScreenSeed({ seed: 36 })).violation).toBeNull()
})

async function threePhones(seed = 1): Promise<Party> {
  const party = new Party(seed)
  onTestFinished(() => expect(party.simulation.violation).toBeNull())
  const phones = [party.newMachine(), party.newMachine(), party.newMachine()]
  await party.create(phones[0]!)
  await party.wake(phones)
  return party
}

test('O22: the phones vote again when the screen is reloaded without the option', async () => {
  const party = await threePhones()
  const screen = party.openScreen()
  await party.play()
  expect(party.voters).toEqual([screen.name])
  screen.screen = undefined
  party.browsers.reload(screen.page!)
  await party.play()
  expect(party.voters).toHaveLength(4)
})

test('O22: a screen without storage takes no vote from the phones, also beside a keeper on a server', async () => {
  const party = await threePhones()
  party.openScreen(party.newMachine('guest'))
  await party.play()
  expect(party.voters).toHaveLength(3)
  party.open(party.newMachine('server'))
  await party.play()
  expect(party.voters).toHaveLength(3)
})

test.each(['screen', 'server'] as const)(
  'O22: a screen and a phone in use go on when the leading %s crashes',
  async (kind) => {
    const party = await threePhones()
    const first = kind === 'screen' ? party.openScreen() : party.open(party.newMachine(kind))
    await party.play()
    const second = party.openScreen()
    await party.play()
    expect([party.leader?.name, party.voters]).toEqual([first.name, [expect.any(String), first.name, second.name]])
    first.page!.crash()
    await party.play()
    expect(party.voters).toEqual([second.name])
  },
)

test.each([
  ['an ordinary tab', 4],
  ['a second screen', 1],
] as const)('O22: %s in the same browser continues the room when the screen closes', async (kind, voters) => {
  const party = await threePhones()
  const home = party.newMachine()
  const screen = party.openScreen(home)
  await party.play()
  const other = kind === 'a second screen' ? party.openScreen(home) : party.open(home)
  await party.play()
  expect(party.voters).toEqual([screen.name])
  screen.page!.leave()
  await party.play()
  expect(party.voters).toContain(other.name)
  expect(party.voters).toHaveLength(voters)
})

async function twoScreensAlone(): Promise<readonly [Party, BrowserTab, BrowserTab]> {
  // Some seeds lose farewells, and a close is then a crash.
  const party = await threePhones(3)
  const phones = party.browsers.pages
  const first = party.openScreen()
  await party.play()
  for (const phone of phones) phone.leave()
  const second = party.openScreen()
  await party.play()
  expect(party.leader).toBe(first)
  return [party, first, second]
}

test('O22c: a screen that closes hands over to a screen in another browser while no phone is there', async () => {
  const [party, first, second] = await twoScreensAlone()
  first.page!.leave()
  await party.play()
  expect([party.leader?.name, party.voters]).toEqual([second.name, [second.name]])
})

test.each(['leave', 'crash', 'freeze'] as const)(
  'O22c: the leading screen continues alone after a %s of the second one',
  async (fault) => {
    const [party, first, second] = await twoScreensAlone()
    second.page![fault]()
    await party.play()
    expect([party.leader?.name, party.voters]).toEqual([first.name, [first.name]])
  },
)
