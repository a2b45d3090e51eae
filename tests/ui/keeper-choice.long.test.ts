/** The choice between an encrypted and a readable keeper, wherever the page offers Keep. All by keyboard. */
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { en } from '../../client/i18n/en.ts'
import { ENCRYPTS_BY_DEFAULT } from '../../client/ui/list/encryption-default.ts'
import type { Privacy, ServerCopy } from '../../client/view.ts'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()
const { server, general, replaceLink } = en
const READABLE: Privacy = { isLinkKnown: true, isReadable: true }

async function open(is: ServerCopy['is'], privacy: Privacy, canEncrypt: boolean | 'only' = true): Promise<Page> {
  const page = await openPage(is === 'lost' ? 'state=alone' : 'state=list', true)
  const changes = {
    onServer: {
      is,
      problem: null,
      ...(canEncrypt && { canEncrypt: true as const }),
      ...(canEncrypt === 'only' && { onlyEncrypted: true as const }),
    },
    elsewhere: { others: [], onlyHere: false, serverCopy: is === 'on' ? 'present' : undefined, privacy },
    replacement: {
      isReplaced: false,
      obstacle: null,
      isUnderWay: false,
      problem: null,
      isNew: false,
      oldChanges: null,
    },
  } as const
  await page.evaluate((view) => {
    const { screen } = window.fake
    if (screen.at === 'list') window.fake.show({ ...screen, view: { ...screen.view, ...view } })
  }, changes)
  return page
}

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).press('Enter')
const sheetSays = (page: Page, text: string) => page.getByRole('dialog').getByText(text).waitFor()
const checkbox = (page: Page) => page.getByRole('dialog').getByRole('checkbox')
const actions = (page: Page) => page.evaluate(() => window.fake.actions)

async function choose(page: Page, encrypt: boolean, isChecked = ENCRYPTS_BY_DEFAULT): Promise<void> {
  if (encrypt !== isChecked) await page.getByRole('checkbox', { name: server.encrypt }).press('Space')
  await sheetSays(page, encrypt ? server.neverGetsLink : server.canRead)
}

test.each([true, false])('Keep does what the checkbox and its help text say (encrypt: %s)', async (encrypt) => {
  const page = await open('off', {})
  await press(page, general.share)
  await choose(page, encrypt)
  await press(page, server.keep)
  expect(await actions(page)).toEqual([{ do: 'keep-on-server', on: true, encrypt }])
})

test('Share warns that a lost link cannot be recovered only while encryption is chosen', async () => {
  const page = await open('off', {})
  await press(page, general.share)
  await choose(page, true)
  expect(await page.getByRole('dialog').innerText()).toContain(server.needsLink)
  await choose(page, false, true)
  expect(await page.getByRole('dialog').innerText()).not.toContain(server.needsLink)
})

test('Keep encrypts by default, unless the server cannot', async () => {
  for (const canEncrypt of [true, false]) {
    const page = await open('off', {}, canEncrypt)
    await press(page, general.share)
    await press(page, server.keep)
    expect(await actions(page)).toEqual([{ do: 'keep-on-server', on: true, encrypt: canEncrypt }])
  }
})

test.each([true, false])('Replace link offers the choice for a readable list (encrypt: %s)', async (encrypt) => {
  const page = await open('on', { isLinkKnown: true })
  await press(page, general.share)
  await sheetSays(page, server.replaceToEncrypt)
  await press(page, `${replaceLink.action}…`)
  await choose(page, encrypt, false)
  await press(page, replaceLink.action)
  expect(await actions(page)).toEqual([{ do: 'replace-link', encrypt }])
})

test('K49: Replace link offers no readable successor for an encrypted list', async () => {
  const page = await open('on', { isEncrypted: true })
  await press(page, general.share)
  await sheetSays(page, server.keepsEncrypted)
  await press(page, `${replaceLink.action}…`)
  await sheetSays(page, server.neverGetsLink)
  expect(await checkbox(page).count()).toBe(0)
})

test('Share promises no privacy for a link that a server has had', async () => {
  const page = await open('off', { isEncrypted: true, isLinkKnown: true })
  await press(page, general.share)
  await sheetSays(page, server.linkKnown)
  expect(await page.getByRole('dialog').innerText()).not.toMatch(/cannot read|never gets/)
})

test.each([true, false])('K12: "Keep it here" keeps a lost list as it was (encrypted: %s)', async (encrypt) => {
  const page = await open('lost', encrypt ? { isEncrypted: true } : READABLE)
  await page
    .locator('.notice')
    .getByText(encrypt ? server.storedEncrypted : server.canRead)
    .waitFor()
  await press(page, server.keepHere)
  expect(await actions(page)).toEqual([{ do: 'keep-on-server', on: true, encrypt }])
})

test.each([
  ['Share', 'off', server.keep],
  ['the notice', 'lost', server.keepHere],
] as const)('K50: in %s, the choice is above the Keep button, and comes first by keyboard', async (_, is, name) => {
  const page = await open(is, READABLE)
  if (is === 'off') await press(page, general.share)
  const [box, keep] = [page.getByRole('checkbox', { name: server.encryptOnly }), page.getByRole('button', { name })]
  const encrypt = !(await box.isChecked())
  await box.press('Space')
  await page.getByText(encrypt ? server.linkKnown : server.canRead).waitFor()
  const [above, below] = [(await box.boundingBox())!, (await keep.boundingBox())!]
  expect(above.y + above.height).toBeLessThan(below.y)
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  expect(await actions(page)).toEqual([{ do: 'keep-on-server', on: true, encrypt }])
})

test('K49: "Keep it here" warns first if the list was encrypted and the server cannot encrypt', async () => {
  const page = await open('lost', { isEncrypted: true }, false)
  await press(page, server.keepHere)
  await sheetSays(page, `${server.cannotEncrypt} ${server.canRead}`)
  expect([await actions(page), await checkbox(page).count()]).toEqual([[], 0])
})

test.each([
  ['private', {}, server.neverGetsLink],
  ['formerly readable', READABLE, server.linkKnown],
])('K60: Share offers no readable Keep of a %s list at a server that only encrypts', async (_, privacy, note) => {
  const page = await open('off', privacy, 'only')
  await press(page, general.share)
  await sheetSays(page, note)
  expect(await checkbox(page).count()).toBe(0)
  expect(await page.getByRole('dialog').innerText()).not.toContain('unencrypted')
  await press(page, server.keep)
  expect(await actions(page)).toEqual([{ do: 'keep-on-server', on: true, encrypt: true }])
})

test('K60: "Keep it here" encrypts a lost readable list at a server that only encrypts, and says that the link is known', async () => {
  const page = await open('lost', READABLE, 'only')
  await page.locator('.notice').getByText(server.linkKnown).waitFor()
  expect(await page.locator('.notice').getByRole('checkbox').count()).toBe(0)
  await press(page, server.keepHere)
  expect(await actions(page)).toEqual([{ do: 'keep-on-server', on: true, encrypt: true }])
})

test('K60: Replace link offers no readable successor at a server that only encrypts', async () => {
  const page = await open('on', READABLE, 'only')
  await press(page, general.share)
  await press(page, `${replaceLink.action}…`)
  await sheetSays(page, server.neverGetsLink)
  expect(await checkbox(page).count()).toBe(0)
})

test('the waiting page says only once that a kept list stays available', async () => {
  const page = await openPage('state=waiting', true)
  await page.evaluate(() => {
    const { screen } = window.fake
    const onServer = { is: 'off', problem: null, canEncrypt: true } as const
    if (screen.at === 'list') window.fake.show({ ...screen, view: { ...screen.view, onServer } })
  })
  expect((await page.getByText(server.waiting).innerText()).match(/available/g)).toHaveLength(1)
})
