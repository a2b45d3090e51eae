/** Pages with globals of their own, which a release could open a room in, with the built room.js in a real browser. */
import { afterAll, expect, test } from 'vitest'
import { PAGE_SCRIPTS } from '../room/released-programs.ts'
import { RoomEnvironment } from '../support/room-tab.ts'

const environment = new RoomEnvironment()
afterAll(() => environment.close())

/** Reports through the title, because Playwright's own scripts rely on the page's globals. */
const pageWith = (script: string): string => `<!doctype html><meta charset="utf-8" />
  <script>const browserHistory = window.history</script>
  <script>${script}</script>
  <script type="module">
    try {
      const { openRoom } = await import('${environment.library}')
      const room = await openRoom({ start: { count: 0 }, commands: { add: (state) => ++state.count } })
      const hasSecret = location.hash === '#' + room.secret
      const isWrapped = Object.hasOwn(browserHistory, 'pushState')
      document.title = JSON.stringify({ count: await room.do.add(), hasSecret, isWrapped })
    } catch (error) {
      document.title = JSON.stringify(error.message)
    }
  </script>`

async function resultWith(script: string): Promise<unknown> {
  const [{ context }, address] = [await environment.machine('A'), await environment.address]
  const page = await context.newPage()
  const errors: Error[] = []
  page.on('pageerror', (error) => errors.push(error))
  environment.pages.set('/own-globals', pageWith(script))
  await page.goto(`${address}own-globals`)
  await expect.poll(() => page.title(), { timeout: 20_000 }).not.toBe('')
  const result: unknown = JSON.parse(await page.title())
  await page.close()
  expect(errors).toEqual([])
  return result
}

test.each(Object.entries(PAGE_SCRIPTS))('a room opens in a page that declares %s', async (name, script) => {
  // Only a page that has replaced the Navigation API needs its history methods wrapped.
  expect(await resultWith(script)).toEqual({ count: 1, hasSecret: true, isWrapped: name === 'var navigation' })
})
