/**
 * Scenes of a list that is there when its people are not. `tests/e2e` plays them on one computer, `tests/machines` between separate ones.
 * The name of each browser begins with its machine, `a` to `d`.
 */
import { expect } from 'vitest'
import { untilAgreed } from './force-new-cluster.ts'
import { keepIt, untilServerLeads } from './keep-it.ts'
import { freezeMachine, killMachine, thawMachine } from './kill.ts'
import { AWAY, stored } from './offline-environment.ts'
import { releasedPage } from './released-page.ts'
import type { SiteApart } from './site.ts'
import type { Scene } from './environment.ts'
import type { Tab } from './tab.ts'

interface AvailableScene {
  readonly title: string
  /** The server must keep lists. */
  play(this: void, scene: Scene, site: SiteApart): Promise<void>
}

const standings = async (tab: Tab) => (await tab.shown()).map(({ text, standing }) => `${text} ${standing}`)

export const leftBehind: AvailableScene = {
  title: 'I9: two of three browsers are killed; a newcomer gets the list, writes, and has both offline; later its edits are agreed once',
  async play(scene, site) {
    const { stage } = scene
    scene.expectTrouble(AWAY)
    const three = await scene.cluster(['a left', 'b left', 'c'], 'Left behind')
    const { link } = three[0]!
    await three[0]!.add('Tent')
    await three[0]!.add('Stove')
    await scene.agree()
    for (const name of ['a left', 'b left']) await killMachine(await stage.machine(name))

    await stage.machine('d stored', { storesPage: true })
    const newcomer = await scene.open('d stored', 'd4', link)
    await newcomer.row('Stove').waitFor()
    await newcomer.add('Rope')
    await newcomer.add('Lamp')
    await stored(newcomer)
    expect(await newcomer.pendingCount()).toBe(2)
    await newcomer.close()
    await three[2]!.close()
    await site.kill()

    const again = await scene.open('d stored', 'd5', link)
    await scene.until('all of it is there', async () => (await again.shown()).length === 4)
    expect(await standings(again)).toEqual(['Tent agreed', 'Stove agreed', 'Rope pending', 'Lamp pending'])

    await site.restart()
    const back = []
    for (const name of ['a left', 'b left']) {
      await stage.restart(name)
      back.push(await scene.open(name, `${name} again`, link))
    }
    expect(await scene.agree([again, ...back])).toEqual(['Tent', 'Stove', 'Rope', 'Lamp'])
  },
}

export const twoAges: AvailableScene = {
  title:
    'I9: while nobody leads, a page of protocol 6 and one of today show each other the list, and both have it once the older one reloads',
  async play(scene) {
    const { stage } = scene
    // If the page came from no network, Chromium asks for its identity, and the tab begins with polling.
    scene.expectTrouble(/LOCAL_NETWORK_ACCESS_CHECKS/)
    const { context } = await stage.machine('a older')
    await releasedPage(context, 'c2ae9ae')
    const three = await scene.cluster(['a older', 'b lost', 'c lost'], 'Three ages')
    const left = three[0]!
    await left.add('Tent')
    await scene.agree()
    for (const name of ['b lost', 'c lost']) await killMachine(await stage.machine(name))

    const readsAlong = async (tab: Tab): Promise<void> => {
      await tab.slip('You can read along').waitFor()
      expect([await tab.row('Tent').count(), await tab.page.getByRole('textbox', { name: 'Add an item' }).count()]).toEqual([1, 0])
    }
    const newcomer = await scene.open('d', 'Today', left.link)
    await readsAlong(newcomer)
    await context.unrouteAll()
    await left.reload()
    await newcomer.add('Rope')

    const other = await stage.machine('b older')
    await releasedPage(other.context, 'c2ae9ae')
    const older = await scene.open('b older', 'Older', left.link)
    await readsAlong(older)
    await other.context.unrouteAll()
    await older.reload()
    await older.add('Lamp')
    // The page draws it in its next frame.
    await older.row('Lamp').waitFor()
    expect(await standings(older)).toEqual(['Tent agreed', 'Lamp pending'])
  },
}

export const nobodyThere: AvailableScene = {
  title: 'K10: one press, everybody closes, a new browser opens the link and writes; the same after the server was started again',
  async play(scene, site) {
    const first = await scene.found('a', 'a1', 'Cabin')
    await first.add('Tent')
    await keepIt(first)
    const { link } = first
    await first.close()
    const second = await scene.open('b', 'b2', link)
    await second.row('Tent').waitFor()
    await second.add('Rope')
    await untilAgreed(scene, second, 'Rope')
    await second.close()
    await site.restart('SIGTERM')
    const third = await scene.open('c', 'c3', link)
    await third.row('Rope').waitFor()
    await third.add('Map')
    expect(await scene.agree([third])).toEqual(['Tent', 'Rope', 'Map'])
  },
}

export const pockets: AvailableScene = {
  title: 'A17: two phones freeze a minute apart, and a third browser writes at once',
  async play(scene) {
    const tabs = await scene.cluster(['a', 'b', 'c'], 'Pockets')
    await keepIt(tabs[0]!)
    await untilServerLeads(scene, tabs[2]!)
    // The two that vote beside the server freeze. A server that still counted on them could agree on nothing. They vote while they are used.
    for (const tab of tabs) await tab.add(`by ${tab.name}`)
    await scene.agree(tabs)
    let third: Tab | undefined
    await scene.until('two phones vote beside the server', async () => {
      const all = await scene.statuses(tabs)
      const others = tabs.filter((_, i) => !all[0]!.voters.some((voter) => voter === all[i]!.id))
      third = others[0]
      return others.length === 1
    })
    const phones = await Promise.all(tabs.filter((tab) => tab !== third).map(({ name }) => scene.stage.machine(name[0]!)))
    try {
      freezeMachine(phones[0]!)
      await new Promise((resolve) => setTimeout(resolve, 60_000))
      freezeMachine(phones[1]!)
      await third!.add('Tent')
      await untilAgreed(scene, third!, 'Tent')
    } finally {
      for (const phone of phones) thawMachine(phone)
    }
    expect((await scene.agree(tabs)).at(-1)).toBe('Tent')
  },
}

export const serverKilled: AvailableScene = {
  title: 'A17: the server is killed while two pages edit; they go on, and it leads one list when it is back',
  async play(scene, site) {
    scene.expectTrouble(AWAY)
    const tabs = await scene.cluster(['a', 'b'], 'Storm')
    await keepIt(tabs[0]!)
    await scene.until('all three vote', async () => (await tabs[1]!.status())!.voters.length === 3)
    await site.kill()
    for (const tab of tabs) await tab.add(`during ${tab.name}`)
    for (const tab of tabs) await untilAgreed(scene, tab, 'during a1', 'during b2')
    await site.restart()
    await untilServerLeads(scene, tabs[0]!)
    await tabs[1]!.add('after')
    expect((await scene.agree(tabs)).toSorted()).toEqual(['after', 'during a1', 'during b2'])
  },
}
