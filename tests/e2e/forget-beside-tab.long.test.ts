/** Forget while another tab of the same browser has the list open, opens it, or visits it. */
import type { Locator } from 'playwright-core'
import { afterAll, expect, test } from 'vitest'
import { en } from '../../client/i18n/en.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { createSecret } from '../../shared/wire/share-link.ts'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const roomOf = ({ link }: Tab): string => keysOf(new URL(link).hash.slice(1)).room
const boxOf = ({ page }: Tab): Locator => page.getByLabel('Add an item', { exact: true })
const confirmButton = ({ page }: Tab): Locator => page.getByRole('button', { name: 'Forget', exact: true })

/** Opens the question from a list's row on the front page, or with null from the open list. */
async function openQuestion(tab: Tab, list: string | null): Promise<Locator> {
  const { page } = tab
  await page.getByRole('button', { name: list === null ? en.general.listMenu : en.items.actions(list) }).click()
  if (list === null) await page.getByRole('menuitem', { name: en.general.more }).click()
  await page.getByRole('menuitem', { name: /^Forget/ }).click()
  await confirmButton(tab).waitFor()
  return page.getByRole('dialog')
}

/** Confirms as if the question had not noticed the other tab yet. */
function confirmAtOnce(tab: Tab): Promise<void> {
  return confirmButton(tab).evaluate((button: HTMLButtonElement) => {
    button.disabled = false
    button.click()
  })
}

/** The names of the journals, and the Web Storage values that contain `draft`. */
function stored({ page }: Tab, draft: string): Promise<{ journals: string[]; drafts: number }> {
  return page.evaluate(async (draft) => {
    const { storageBuckets } = navigator as unknown as { storageBuckets: { keys(): Promise<string[]> } }
    const drafts = Object.values(localStorage).filter((value) => String(value).includes(draft)).length
    return { journals: await storageBuckets.keys(), drafts }
  }, draft)
}

/** Returns the function that releases the lock. */
async function holdLock({ page }: Tab, name: string): Promise<() => Promise<void>> {
  const lock = await page.evaluateHandle(
    (name) =>
      new Promise<{ release: () => void }>((held) => {
        void navigator.locks.request(name, () => new Promise<void>((release) => held({ release })))
      }),
    name,
  )
  return () => lock.evaluate(({ release }) => release())
}

const pendingLocks = ({ page }: Tab): Promise<unknown[]> =>
  page.evaluate(async () => (await navigator.locks.query()).pending!.map(({ name }) => name))

test.each(['the front page', 'the open list'])(
  'K7a: Forget on %s deletes nothing while another tab has the list open, and everything once that has closed',
  (place) =>
    environment.play(async (scenario) => {
      const tab = await scenario.createList(place, 'first', 'Picnic')
      const { link } = tab
      await tab.add('Bread')
      await scenario.agree()
      await boxOf(tab).fill('Half a thought')
      if (place === 'the front page') await tab.page.getByRole('link', { name: 'All lists' }).click()
      const question = await openQuestion(tab, place === 'the front page' ? 'Picnic' : null)
      await question.getByText(en.front.willBeDeleted).waitFor()

      const other = await scenario.open(place, 'other', link)
      await other.row('Bread').waitFor()
      await question.getByText(en.front.openElsewhere).waitFor()
      expect(await confirmButton(tab).isDisabled()).toBe(true)
      await confirmAtOnce(tab)
      await tab.page.getByRole('alert').getByText(en.problems['open-elsewhere']).waitFor()
      expect((await stored(tab, 'Half a thought')).drafts).toBeGreaterThan(0)
      await other.add('Butter')
      expect(await scenario.agree([other])).toEqual(['Bread', 'Butter'])

      await openQuestion(tab, 'Picnic')
      await question.getByText(en.front.openElsewhere).waitFor()
      await other.close()
      await confirmButton(tab).click()
      await expect.poll(() => stored(tab, 'Half a thought')).toEqual({ journals: [], drafts: 0 })
      await tab.reload()
      await tab.page.getByText(en.general.whatItIs).waitFor()
    }),
)

test('K7a: Forget refuses beside a tab that waits to join the list and hosts no node', () =>
  environment.play(async (scenario) => {
    const front = await scenario.open('joining', 'front')
    const links = [1, 2].map((n) => `${scenario.url}#${createSecret(new Uint8Array(16).fill(n))}`)
    await front.page.getByRole('button', { name: en.general.iHaveALink }).click()
    await front.page.getByRole('dialog').getByRole('textbox').fill(links.join(' '))
    await front.page.keyboard.press('Enter')
    const rows = front.page.getByRole('listitem')
    await expect.poll(() => rows.count()).toBe(2)
    const other = await scenario.open('joining', 'other', links[0])
    await scenario.until('the list is open', async () => (await other.status())?.hosted.length === 0)
    await rows.first().getByRole('button').click()
    await front.page.getByRole('menuitem', { name: /^Forget/ }).click()
    await front.page.getByText(en.front.openElsewhere).waitFor()
    await confirmAtOnce(front)
    await front.page.getByRole('alert').getByText(en.problems['open-elsewhere']).waitFor()
    expect(await rows.count()).toBe(2)
  }))

test("K7a: Forget waits for another front page's visit, and a tab that opens the list meanwhile waits for Forget", () =>
  environment.play(async (scenario) => {
    const tab = await scenario.createList('visited', 'first', 'Picnic')
    const [{ link }, room, node] = [tab, roomOf(tab), (await tab.status())!.id]
    await tab.add('Bread')
    await scenario.agree()
    await tab.page.getByRole('link', { name: 'All lists' }).click()
    const visitor = await scenario.open('visited', 'visitor')
    const releases = [await holdLock(visitor, `node:${node}`), await holdLock(visitor, `visit:${room}`)]
    await openQuestion(tab, 'Picnic')
    await confirmButton(tab).click()
    await expect.poll(() => pendingLocks(tab)).toContain(`visit:${room}`)
    const late = await scenario.open('visited', 'late', link)
    await expect.poll(() => pendingLocks(tab)).toContain(`open:${room}`)
    for (const release of releases) await release()
    await scenario.until('the late tab has opened the link', async () => (await late.status()) !== null)
    expect([await late.items(), (await stored(tab, 'none')).journals]).toEqual([[], []])
  }))

test('K7a: Forget refuses beside a page of an older build, which holds only the lock of its node', () =>
  environment.play(async (scenario) => {
    const tab = await scenario.createList('older', 'first', 'Picnic')
    const { id } = (await tab.status())!
    await tab.page.getByRole('link', { name: 'All lists' }).click()
    await holdLock(await scenario.open('older', 'older'), `node:${id}`)
    await (await openQuestion(tab, 'Picnic')).getByText(en.front.openElsewhere).waitFor()
    await confirmAtOnce(tab)
    await tab.page.getByRole('alert').getByText(en.problems['open-elsewhere']).waitFor()
    await tab.page.getByRole('link', { name: /Picnic/ }).waitFor()
  }))
