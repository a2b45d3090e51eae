/** Replacing a list's link, with real browsers and a server that keeps lists. */
import { afterAll, expect, test } from 'vitest'
import { en } from '../../client/i18n/en.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { startChromium } from '../support/browser.ts'
import { enableKeeper, KEEPER_KINDS, keptLists, untilServerLeads } from '../support/enable-keeper.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import { confirmButton, openConfirmation, replaceLink } from '../support/replace-link.ts'
import { serveKeeper } from '../support/site.ts'
import type { Tab } from '../support/tab.ts'

/** A name under which the server is no secure context, so that its tabs are guests. */
const INSECURE_HOST = 'flotilla.test'
const environment = new TestEnvironment(serveKeeper, () =>
  startChromium({ args: [`--host-resolver-rules=MAP ${INSECURE_HOST} localhost`] }),
)
afterAll(() => environment.close())

const TEXTS = en.replaceLink

const button = ({ page }: Tab, name: string) => page.getByRole('button', { name, exact: true })
const addBox = ({ page }: Tab) => page.getByLabel(en.general.addAnItem, { exact: true })
const shownTexts = async (tab: Tab): Promise<readonly string[]> => (await tab.shown()).map(({ text }) => text)

/** Cuts the tab off from its peers, including the keeper. */
async function isolate(tab: Tab): Promise<void> {
  await tab.page.evaluate(() => window.flotilla.cut(window.flotilla.status()!.peers.map((peer) => peer.tab)))
}

/** Holds the Web Lock that a replacement takes first. The returned function releases it once a replacement waits. */
async function holdReplacement({ page, link }: Tab): Promise<() => Promise<void>> {
  const name = `replace:${keysOf(new URL(link).hash.slice(1)).room}`
  const lock = await page.evaluateHandle(
    (name) =>
      new Promise<{ release: () => void }>((held) => {
        void navigator.locks.request(name, () => new Promise<void>((release) => held({ release })))
      }),
    name,
  )
  return async () => {
    const pending = () => page.evaluate(async () => (await navigator.locks.query()).pending!.map((one) => one.name))
    await expect.poll(pending).toContain(name)
    await lock.evaluate(({ release }) => release())
  }
}

/** The links and summaries on this machine's front page whose list has this name. */
async function frontEntries(
  scenario: Scenario,
  machine: string,
  name: string,
): Promise<readonly { link: string; text: string }[]> {
  const front = await scenario.open(machine, `front of ${machine}`)
  const entries = front.page.getByRole('link', { name })
  await entries.first().waitFor()
  const found = await entries.evaluateAll((all: HTMLAnchorElement[]) =>
    all.map((one) => ({ link: one.href, text: one.textContent })),
  )
  await front.close()
  return found
}

/**
 * All values in the IndexedDB databases of the page's origin, including its storage buckets, with bytes read as text.
 */
function storedText({ page }: Tab): Promise<string> {
  return page.evaluate(async () => {
    const { storageBuckets } = navigator as unknown as {
      storageBuckets: { keys(): Promise<string[]>; open(name: string): Promise<{ indexedDB: IDBFactory }> }
    }
    const result = <T>(request: IDBRequest<T>): Promise<T> =>
      new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)))
    const buckets = await Promise.all((await storageBuckets.keys()).map((name) => storageBuckets.open(name)))
    const values: unknown[] = []
    for (const factory of [indexedDB, ...buckets.map((bucket) => bucket.indexedDB)]) {
      for (const { name } of await factory.databases()) {
        const database = await result(factory.open(name!))
        for (const store of database.objectStoreNames) {
          values.push(await result(database.transaction(store).objectStore(store).getAll()))
        }
        database.close()
      }
    }
    return JSON.stringify(values, (_, value: unknown) =>
      value instanceof Uint8Array || value instanceof ArrayBuffer ? new TextDecoder().decode(value) : value,
    )
  })
}

test.each(KEEPER_KINDS)(
  'a kept list moves to a new link with its other tabs and pending edits, and the old link gives a new browser nothing (%s keeper)',
  (kind) =>
    environment.play(async (scenario) => {
      const name = `Groceries, ${kind}`
      const keptBefore = await keptLists(scenario)
      const [ann, ben, chi] = (await scenario.cluster(['ann', 'ben', 'chi'], name)) as [Tab, Tab, Tab]
      const oldLink = ann.page.url()
      await ann.add('Marzipan')
      await scenario.agree()
      await enableKeeper(ann, kind)
      await untilServerLeads(scenario, ann)
      const twin = await scenario.open('ann', 'twin', oldLink)
      await addBox(twin).fill('half a thou')
      await isolate(chi)
      await chi.add('Saffron')
      await chi.row('Saffron').waitFor()
      await addBox(chi).fill('Cardam')
      await chi.close()

      const newLink = await replaceLink(ann, kind === 'readable' ? kind : undefined)
      expect(newLink).not.toBe(oldLink)
      await untilServerLeads(scenario, ann)
      await twin.page.waitForURL(newLink)
      await expect.poll(() => addBox(twin).inputValue()).toBe('half a thou')
      await scenario.until(
        'the server keeps only the new list',
        async () => (await keptLists(scenario)) === keptBefore + 1,
      )
      expect((await frontEntries(scenario, 'ann', name)).map(({ link }) => link)).toEqual([newLink])
      await (await scenario.open('ann', 'bookmark', oldLink)).page.waitForURL(newLink)

      await ben.notice(/replaced this link/).waitFor()
      expect([await shownTexts(ben), await addBox(ben).count()]).toEqual([['Marzipan'], 0])
      const eve = await scenario.open('eve', 'Eve', oldLink)
      await eve.page.getByRole('heading', { name: TEXTS.replaced }).waitFor()
      expect(await eve.items()).toEqual([])
      expect(await storedText(ben)).toContain('Marzipan')
      expect(await storedText(eve)).not.toMatch(/Marzipan|Groceries/)
      expect(await storedText(ben)).not.toContain(new URL(newLink).hash.slice(1))
      expect((await frontEntries(scenario, 'ben', name))[0]!.text).toContain(TEXTS.mark)

      await button(ben, TEXTS.options).click()
      const field = ben.page.getByRole('textbox', { name: TEXTS.paste })
      await field.fill(oldLink)
      await field.press('Enter')
      await ben.page.getByText(TEXTS.oldLink).waitFor()
      await field.fill(newLink)
      await field.press('Enter')
      await ben.notice(TEXTS.moved).waitFor()

      // Chi never saw the replacement.
      const back = await scenario.open('chi', 'Chi', newLink)
      await back.notice(TEXTS.carried(1)).waitFor()
      await expect.poll(() => addBox(back).inputValue()).toBe('Cardam')
      await back.reload()
      const second = await scenario.open('chi', 'Chi again', newLink)
      await ann.row('Saffron').waitFor()
      expect(await scenario.agree([ann, twin, ben, back, second])).toEqual(['Marzipan', 'Saffron'])
      for (const machine of ['ben', 'chi']) {
        expect((await frontEntries(scenario, machine, name)).map(({ link }) => link)).toEqual([newLink])
      }

      await ann.page.goBack()
      await ann.page.getByRole('textbox', { name: en.general.nameANewList }).waitFor()
    }),
)

test('replacing waits for a majority, and a device that is left out continues its copy and pending edit under its own link', () =>
  environment.play(async (scenario) => {
    const [ann, ben, chi] = (await scenario.cluster(['ann', 'ben', 'chi'], 'Camping')) as [Tab, Tab, Tab]
    const oldLink = ann.page.url()
    await ann.add('Tent')
    await scenario.agree()
    await scenario.settled([ann, ben, chi])
    await isolate(chi)
    await chi.add('Stove')
    await openConfirmation(chi)
    await chi.page.getByText(TEXTS.noMajority).waitFor()
    await chi.page
      .getByRole('dialog')
      .getByRole('button', { name: /^Go on without/ })
      .waitFor()
    expect(await button(chi, TEXTS.action).isDisabled()).toBe(true)

    await scenario.leader([ann, ben])
    const newLink = await replaceLink(ann)
    await ben.notice(/replaced this link/).waitFor()
    await chi.reload()
    await button(chi, TEXTS.options).click()
    expect(await shownTexts(chi)).toEqual(['Tent', 'Stove'])
    await button(chi, TEXTS.own).click()
    await chi.page.getByText(TEXTS.isNew).waitFor()
    await chi.page.keyboard.press('Escape')
    expect([oldLink, newLink]).not.toContain(chi.page.url())
    await chi.row('Stove').waitFor()
    await chi.add('Rope')
    await scenario.until('Chi has three items', async () => (await chi.items()).length === 3)
    expect((await scenario.agree([chi])).toSorted()).toEqual(['Rope', 'Stove', 'Tent'])
    expect(await scenario.agree([ann])).toEqual(['Tent'])
  }))

test('a reload right after confirming resumes the replacement', () =>
  environment.play(async (scenario) => {
    const [ann, ben] = (await scenario.cluster(['ann', 'ben'], 'Chores')) as [Tab, Tab]
    const oldLink = ann.page.url()
    await ann.add('Dishes')
    await scenario.agree()
    await openConfirmation(ann)
    await ann.page.evaluate((working) => {
      const observer = new MutationObserver(() => document.body.textContent.includes(working) && location.reload())
      observer.observe(document.body, { subtree: true, characterData: true, childList: true })
    }, TEXTS.working)
    await Promise.all([ann.page.waitForEvent('load'), button(ann, TEXTS.action).click()])
    await ann.page.getByText(TEXTS.isNew).waitFor()
    expect([ann.page.url() === oldLink, await scenario.agree([ann])]).toEqual([false, ['Dishes']])
    await ben.notice(/replaced/).waitFor()
  }))

test('of two users who replace the link at once, one gets the new link and the other is told so', () =>
  environment.play(async (scenario) => {
    const tabs = await scenario.cluster(['ann', 'ben'], 'Party')
    for (const tab of tabs) await openConfirmation(tab)
    // Otherwise one replacement could reach the other page, and close its dialog before the click.
    const releases = await Promise.all(tabs.map(holdReplacement))
    for (const tab of tabs) await confirmButton(tab).dispatchEvent('click')
    await Promise.all(releases.map((release) => release()))
    const outcomes = await Promise.all(
      tabs.map(({ page }) => page.getByText(TEXTS.isNew).or(page.getByText(TEXTS.tooLate)).textContent()),
    )
    expect(new Set(outcomes)).toEqual(new Set([`${TEXTS.tooLate} ${TEXTS.readOnly}`, TEXTS.isNew]))
  }))

test('a guest cannot replace the link, and keeps its only copy open when it pastes the new one', () =>
  environment.play(async (scenario) => {
    const ann = await scenario.createList('ann', 'Ann', 'Potluck')
    await ann.add('Bread')
    const guest = await scenario.open('ben', 'guest', ann.link.replace(new URL(ann.link).hostname, INSECURE_HOST))
    await scenario.agree()
    await openConfirmation(guest)
    await guest.page.getByText(TEXTS.guest).waitFor()
    expect(await button(guest, TEXTS.action).isDisabled()).toBe(true)

    const newLink = await replaceLink(ann)
    await button(guest, TEXTS.options).click()
    await guest.page.getByRole('textbox', { name: TEXTS.paste }).fill(newLink)
    const [opened] = await Promise.all([guest.context.waitForEvent('page'), guest.page.keyboard.press('Enter')])
    await scenario.adopt(opened, 'new guest').row('Bread').waitFor()
    expect([await shownTexts(guest), await button(guest, TEXTS.own).count()]).toEqual([['Bread'], 0])
  }))
