/** Peer links between Firefox and Chromium. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { findFirefox, startFirefox } from '../support/browser.ts'
import {
  bytesOf,
  isMessage,
  isUp,
  openMeshSite,
  PageEnvironment,
  tabOn,
  until,
  type DrivenPage,
  type MeshSite,
} from '../support/mesh-pages.ts'

let site: MeshSite
beforeAll(async () => void (site = await openMeshSite()))
afterAll(() => site?.close())

test.skipIf(findFirefox() === null)(
  'Firefox tabs connect to Chromium tabs both as answerer and as initiator, and exchange messages',
  async () => {
    const environment = new PageEnvironment(site)
    const [a, b] = [await environment.openWithHello(), await environment.openWithHello()]
    const firefox = await startFirefox()
    try {
      const page = await firefox.newPage()
      await page.goto(`http://localhost:${site.server.port}/`)
      const driven: DrivenPage = {
        evaluate: (work, argument) => page.evaluate(work as (argument: unknown) => never, argument),
      }
      // The first Firefox tab has the highest id and so answers. The second has the lowest and so initiates.
      const f = await tabOn(driven, environment.nextId(), environment.secret)
      await f.call('setHello', bytesOf('from the other side'))
      await Promise.all([until(f, isUp(a)), until(f, isUp(b)), until(a, isUp(f)), until(b, isUp(f))])
      await Promise.all([f.call('send', a.id, bytesOf('to a')), a.call('send', f.id, 'pattern:300000')])
      await Promise.all([
        until(a, isMessage('to a')),
        until(f, (event) => event.type === 'message' && event.message === 'pattern:300000'),
      ])
      const second = await firefox.newPage()
      await second.goto(`http://localhost:${site.server.port}/`)
      const first: DrivenPage = {
        evaluate: (work, argument) => second.evaluate(work as (argument: unknown) => never, argument),
      }
      const g = await tabOn(first, environment.id(0), environment.secret)
      await g.call('setHello', bytesOf('from the other side'))
      await Promise.all([until(g, isUp(a)), until(g, isUp(f)), until(a, isUp(g))])
      expect(environment.problems).toEqual([])
    } finally {
      await environment.close()
      await firefox.close()
    }
  },
)
