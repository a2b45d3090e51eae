/** The tab closes after Replace link has erased the old list on the server, and before the server has the new one. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { en } from '../../client/i18n/en.ts'
import { enableKeeper, KEPT_STATUS } from '../support/enable-keeper.ts'
import { TestEnvironment } from '../support/environment.ts'
import { untilAgreed } from '../support/force-new-cluster.ts'
import { confirmButton, openConfirmation } from '../support/replace-link.ts'
import { serveSiteProcess } from '../support/site.ts'
import type { Tab } from '../support/tab.ts'

const folder = mkdtempSync(join(tmpdir(), 'keeper-'))
const environment = new TestEnvironment(() => serveSiteProcess({ KEEP: join(folder, 'lists') }))
afterAll(() => environment.close().finally(() => rmSync(folder, { recursive: true })))

const asksBeforeLeaving = ({ page }: Tab): Promise<boolean> =>
  page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })))

/** Runs in the page. Its socket sends nothing from a successor's Keep on, or from the message after that. */
function cutUpload(isKeepSent: boolean): void {
  // oxlint-disable-next-line typescript/unbound-method -- called with its socket
  const { send } = WebSocket.prototype
  let isCut = false
  WebSocket.prototype.send = function (data) {
    const isKeep = typeof data === 'string' && data.includes('"replaces"')
    // A socket.io message with bytes continues in binary frames.
    const isRest = typeof data !== 'string' && isKeepSent
    if (isKeep ? isKeepSent : !isCut || isRest) send.call(this, data)
    if (typeof data === 'string' && isCut) isKeepSent = false
    isCut ||= isKeep
    if (isCut) document.documentElement.dataset['cut'] = ''
  }
}

test.each([
  ['encrypted', 'before', false],
  ['encrypted', 'after', true],
  ['readable', 'after', true],
] as const)(
  'G27: the page asks before it is left, and the front page uploads a successor (%s, closed %s its Keep)',
  (kind, _, isKeepSent) =>
    environment.play(async (scenario) => {
      const ann = await scenario.createList('A', 'Ann', `Trip ${kind} ${isKeepSent}`)
      await ann.add('Tent')
      await enableKeeper(ann, kind)
      expect(await asksBeforeLeaving(ann)).toBe(false)
      await ann.page.evaluate(cutUpload, isKeepSent)
      await openConfirmation(ann)
      await confirmButton(ann).press('Enter')
      await ann.page.locator('html[data-cut]').waitFor()
      await ann.page.getByText(en.server.coming).waitFor()
      expect.soft(await asksBeforeLeaving(ann)).toBe(true)
      const link = ann.page.url()
      await ann.close()

      const front = await scenario.open('A', 'front', 'about:blank')
      const sent: string[] = []
      front.page.on('websocket', (socket) => socket.on('framesent', ({ payload }) => sent.push(String(payload))))
      await front.page.goto(scenario.url)
      await front.page.locator('main.front ul:not([data-syncing=true])').waitFor()
      const row = await front.page.getByRole('link', { name: `Trip ${kind} ${isKeepSent}` }).innerText()
      expect(row).toContain(en.serverCopy.isKept)
      expect(sent.filter((frame) => frame.includes('"replaces"'))).toHaveLength(isKeepSent ? 0 : 1)
      expect(await asksBeforeLeaving(front)).toBe(false)
      await front.close()

      const ben = await scenario.open('B', 'Ben', link)
      await ben.add('Lamp')
      await untilAgreed(scenario, ben, 'Tent', 'Lamp')
      await openConfirmation(ben)
      await confirmButton(ben).press('Enter')
      await ben.page.getByText(en.replaceLink.isNew).waitFor()
      await ben.page.getByText(KEPT_STATUS[kind]).waitFor()
      expect(await asksBeforeLeaving(ben)).toBe(false)
    }),
)
