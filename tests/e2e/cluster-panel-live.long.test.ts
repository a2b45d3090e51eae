/**
 * The cluster panel on real tabs: narration of an election (also when opened afterwards), lab tools and saved
 * recordings.
 */
import { readFile } from 'node:fs/promises'
import { afterAll, expect, test } from 'vitest'
import { readRecording } from '../../client/visualizer/playback/recording-file.ts'
import { frameAfter } from '../../client/visualizer/playback/apply-event.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'
import { translatableUserText } from '../ui/translator.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const panelOf = ({ page }: Tab) => page.getByRole('complementary', { name: 'Cluster' })

/** Asserts that the page does not overflow horizontally, on a phone or a desktop. */
async function expectFits({ page }: Tab): Promise<void> {
  for (const [width, height] of [
    [390, 844],
    [1280, 800],
  ] as const) {
    await page.setViewportSize({ width, height })
    await expect
      .poll(() => page.evaluate(() => document.documentElement.scrollWidth), { timeout: 30_000 })
      .toBeLessThanOrEqual(width)
  }
}

/** Returns every sentence of the panel, the oldest first. */
async function sentences(tab: Tab): Promise<readonly string[]> {
  await panelOf(tab).getByText('Text', { exact: true }).click()
  return panelOf(tab).getByRole('list', { name: 'Events' }).getByRole('button').allInnerTexts()
}

/**
 * A snapshot of the panel: the current sentence, and the leader according to the diagram, the table and the summary
 * line.
 */
interface PanelState {
  readonly clock: string
  readonly sentence: string
  readonly boats: readonly string[]
  readonly rows: readonly string[]
  readonly line: string
}

/**
 * Starts recording every state of the panel, even those that last one frame. Returns a function that reads the distinct
 * states.
 */
async function recordPanelStates({ page }: Tab): Promise<() => Promise<readonly PanelState[]>> {
  await page.evaluate(() => {
    const shown: PanelState[] = []
    Object.assign(window, { shown })
    const textOf = (element: Element | null | undefined): string => element?.textContent.trim() ?? ''
    const look = (): void => {
      const panel = document.querySelector('aside[aria-label="Cluster"]')
      const boats = [...(panel?.querySelectorAll<HTMLElement>('button[data-node]') ?? [])]
      if (panel === null || boats.length === 0) return
      const rows = [...panel.querySelectorAll<HTMLElement>('tbody tr[data-role]')]
      shown.push({
        clock: textOf(panel.querySelector('[role="timer"]')),
        sentence: textOf(panel.querySelector('[role="status"]')),
        boats: boats.map(({ dataset }) => `${dataset['node']!.slice(0, 4)} ${dataset['role']}`),
        rows: rows.map(
          (row) =>
            `${textOf(row.querySelector('code'))} ${row.classList.contains('lost') ? 'gone' : row.dataset['role']}`,
        ),
        line: textOf(panel.querySelector(':scope > p')),
      })
    }
    new MutationObserver(look).observe(document.body, {
      subtree: true,
      childList: true,
      characterData: true,
      attributes: true,
    })
  })
  return async () => {
    const all = await page.evaluate(() => (window as unknown as { shown: PanelState[] }).shown)
    return [...new Map(all.map((one) => [JSON.stringify(one), one])).values()]
  }
}

/**
 * Asserts that the diagram, the table and the summary line name the same leader. Only the diagram still shows closed
 * tabs.
 */
function expectAgreement(all: readonly PanelState[], own: string): void {
  const leaders = (some: readonly string[]): readonly string[] =>
    some.filter((one) => one.endsWith(' leader')).toSorted()
  for (const shown of all) {
    expect(leaders(shown.rows), JSON.stringify(shown)).toEqual(leaders(shown.boats))
    const isOwn = leaders(shown.boats).some((one) => one.startsWith(own.slice(0, 4)))
    expect(shown.line.startsWith('This tab is the leader'), JSON.stringify(shown)).toBe(isOwn)
  }
}

test('a newly opened cluster panel shows all nodes and the right leader from its first frame', () =>
  environment.play(async (scenario) => {
    const tabs = await scenario.cluster(['A', 'B', 'B'], 'Island weekend')
    // Two followers may still be connecting to each other. A panel draws a tab that does not vote once it is connected.
    await scenario.until('all tabs are connected to one another', async () =>
      (await scenario.statuses(tabs)).every(
        ({ peers }) => peers.length === 2 && peers.every(({ nodes }) => nodes.length === 1),
      ),
    )
    for (const tab of tabs) {
      const shown = await recordPanelStates(tab)
      await tab.cluster.click()
      // Each tab reports four times a second.
      await scenario.until(
        'all tabs have reported',
        async () => new Set((await shown()).map(({ clock }) => clock)).size > 5,
      )
      const all = await shown()
      expect(new Set(all.map(({ boats }) => boats.length))).toEqual(new Set([3]))
      expect(
        all.filter(({ boats, sentence }) =>
          /gone|back|no leader|from a leader|for a leader/i.test([sentence, ...boats].join()),
        ),
      ).toEqual([])
      expectAgreement(all, (await tab.status())!.id!)
      await tab.page.getByText('Edits made before you opened this panel have no timestamp.').waitFor()
    }
  }))

/**
 * Opens the panel in one tab, and waits until the others report to it. An edit is narrated as submitted only if its tab
 * was reporting at that moment, so each tab edits until that happens.
 */
async function watchAll(scenario: Scenario, observer: Tab, tabs: readonly Tab[]): Promise<void> {
  await observer.cluster.click()
  for (const tab of tabs.filter((one) => one !== observer)) {
    await scenario.until(`${tab.name} reports to the panel`, async () => {
      await tab.addAll([`By ${tab.name}`])
      return (await sentences(observer)).some((text) => new RegExp(`receives .*edits?: .*By ${tab.name}`).test(text))
    })
  }
  await panelOf(observer).getByText('Diagram', { exact: true }).click()
}

/** Whether these sentences tell a whole election for a term after `before`. Their order depends on the tabs' clocks. */
function tellsElection(all: readonly string[], before: number): boolean {
  const text = all.join('\n')
  const terms = Array.from(text.matchAll(/leads term (\d+)/g), ([, term]) => Number(term)).filter(
    (term) => term > before,
  )
  const isNarrated = (term: number): boolean =>
    text.includes(`requests votes for term ${term}.`) && new RegExp(`votes? for .* in term ${term}\\.`).test(text)
  return text.includes('is gone') && terms.some(isNarrated)
}

test("after the leader's tab closes, the cluster panel narrates the candidacy, the votes and the new leader", () =>
  environment.play(async (scenario) => {
    const tabs = await scenario.cluster(['A', 'A', 'A'], 'Island weekend')
    const first = await scenario.leader(tabs)
    let observer = tabs.find((tab) => tab !== first)!
    await watchAll(scenario, observer, tabs)
    await scenario.settled(tabs)
    // A leader whose timers are late hands over (L11), perhaps to the tab that watches.
    const old = await scenario.leader(tabs)
    if (old === observer) {
      observer = first
      await watchAll(scenario, observer, tabs)
    }
    const later = tabs.find((tab) => tab !== old && tab !== observer)!
    const shown = await recordPanelStates(observer)
    const before = (await old.status())!.term
    await old.close()
    await scenario.untilJoined([observer, later])
    await later.cluster.click()
    await scenario.until('the panel shows the new leader', async () => {
      const { term } = (await observer.status())!
      return term > before && (await panelOf(observer).getByText(`Leader, term ${term}`).first().isVisible())
    })
    await panelOf(observer)
      .getByRole('button', { name: /, this tab, (?:Leader|Follower)/ })
      .waitFor()
    expectAgreement(await shown(), (await observer.status())!.id!)
    await expectFits(observer)
    for (const [when, tab] of [
      ['during it', observer],
      ['afterwards', later],
    ] as const) {
      await scenario.until(`a panel opened ${when} tells the election`, async () => {
        const all = await sentences(tab)
        if (!tellsElection(all, before)) throw new Error(all.join('\n'))
        return true
      })
    }
    const name = await panelOf(later).getByRole('table').locator('bdi').first().innerText()
    expect(await translatableUserText(later.page, [name])).toEqual([])
    await panelOf(later).getByText('Diagram', { exact: true }).click()
    expect(await translatableUserText(later.page, [name])).toEqual([])
    await expectFits(later)
  }))

test("on a practice list the lab tools partition and pause real tabs, and a paused tab's user can end the pause", () =>
  environment.play(async (scenario) => {
    const first = await scenario.createList('A', 'A1', 'Island weekend')
    await first.cluster.click()
    await panelOf(first).getByRole('button', { name: 'Full window' }).click()
    expect(first.page.url()).toMatch(/\/lab$/)
    await first.page.getByText('The tools work only in practice').waitFor()
    expect(await first.page.getByRole('toolbar', { name: 'Practice tools' }).count()).toBe(0)
    await first.page.getByRole('button', { name: 'Create a practice list' }).click()
    await first.page.waitForURL(/#practice[\w-]{14}$/)
    const tabs = [first, await scenario.open('A', 'A2', first.link), await scenario.open('A', 'A3', first.link)]
    await scenario.untilJoined(tabs)

    await first.cluster.click()
    await panelOf(first).getByRole('button', { name: 'Full window' }).click()
    const boat = (node: string | null) => first.page.locator(`button[data-node="${node}"]`)
    // A partitioned leader is replaced, and becomes a follower once the partition heals.
    const old = (await (await scenario.leader(tabs)).status())!.id
    await boat(old).click()
    await first.page.getByRole('button', { name: 'Partition', exact: true }).click()
    await scenario.until('another leads', async () => {
      const all = await scenario.statuses(tabs)
      return all.some(({ id, role }) => role === 'leader' && id !== old)
    })
    for (const tab of tabs) {
      const text = (await tab.status())!.id === old ? 'Only you right now' : '2 of 3 tabs connected'
      await tab.page.getByRole('button', { name: `Cluster: ${text}` }).waitFor()
    }
    await first.page.getByRole('button', { name: 'Repair all' }).click()
    await scenario.leader(tabs)
    await boat(old).click()

    const { id } = (await tabs[1]!.status())!
    await boat(id).click()
    await first.page.getByRole('button', { name: 'Pause', exact: true }).click()
    const notice = tabs[1]!.notice(/is simulating a fault in this tab/)
    await notice.waitFor()
    await expectFits(first)
    await notice.getByRole('button', { name: 'End it' }).click()
    await notice.waitFor({ state: 'detached' })
    // The lab learns that the pause has ended: the tool offers to pause the tab again.
    await first.page.getByRole('button', { name: 'Pause', exact: true }).waitFor()

    // The browser's Back button returns to the list without a reload.
    await first.page.goBack()
    await first.page.getByRole('combobox', { name: 'Add an item' }).waitFor()
  }))

/** The terms, roles and commit indexes that a node had, in order. */
type States = readonly string[]

const withoutRepeats = (all: States): States => all.filter((state, i) => state !== all[i - 1])

test("a saved recording has the same sequence of states as each tab's own transitions", () =>
  environment.play(async (scenario) => {
    const tabs = await scenario.cluster(['A', 'A', 'A'], 'Island weekend')
    const [first, ...others] = tabs
    await first!.cluster.click()
    await panelOf(first!).getByRole('button', { name: 'Full window' }).click()
    const save = first!.page.getByRole('button', { name: 'Save recording' })
    const statesOf = async (): Promise<ReadonlyMap<string, States>> => {
      const [download] = await Promise.all([first!.page.waitForEvent('download'), save.click()])
      const opened = readRecording(await readFile(await download.path(), 'utf8'))
      if (!opened.ok) throw new Error(opened.why)
      const states = new Map<string, string[]>()
      let picture = opened.recording.from
      for (const event of opened.recording.events) {
        picture = frameAfter(picture, event)
        for (const { id, role, term, commitIndex } of picture.nodes) {
          states.set(id, [...(states.get(id) ?? []), `${role} of ${term}, ${commitIndex} committed`])
        }
      }
      return new Map([...states].map(([node, all]) => [node, withoutRepeats(all)]))
    }
    // The Save button appears before the other tabs know that the panel is open.
    await others[0]!.page.evaluate(() => window.flotilla.add('Map'))
    await scenario.until('all tabs report their state to the panel', async () => {
      const [seen, all] = [await statesOf(), await scenario.statuses(tabs)]
      return all.every(
        ({ id, role, term, commitIndex }) => seen.get(id!)?.at(-1) === `${role} of ${term}, ${commitIndex} committed`,
      )
    })
    for (const tab of tabs) {
      await tab.page.evaluate(() => {
        const reported: [string, string][] = []
        Object.assign(window, { reported })
        window.flotilla.transitions((transition) => {
          if (transition.type !== 'stepped') return
          const { currentTerm, role, commitIndex } = transition.after
          reported.push([transition.node, `${role.name} of ${currentTerm}, ${commitIndex} committed`])
        })
      })
    }
    for (const text of ['Tent', 'Stove', 'Rope']) {
      await others[0]!.page.evaluate((text) => window.flotilla.add(text), text)
    }
    await scenario.agree(tabs)
    const reported = await Promise.all(
      tabs.map(({ page }) => page.evaluate(() => (window as unknown as { reported: [string, string][] }).reported)),
    )
    await scenario.until('the recording has caught up', async () => {
      const seen = await statesOf()
      return reported.every((of) => {
        const [node] = of[0]!
        const own = withoutRepeats(of.map(([, state]) => state))
        return seen.get(node)?.join('; ').includes(own.join('; ')) === true
      })
    })
  }))

test("V9: the cluster panel's table says that a crashed tab is closed while another tab runs its node", () =>
  environment.play(async (scenario) => {
    const tabs = await scenario.cluster(['A', 'B', 'A'], 'Trip')
    const { voters } = (await tabs[1]!.status())!
    const isFirstVoter = voters.includes((await tabs[0]!.status())!.id!)
    const [voter, sibling] = isFirstVoter ? [tabs[0]!, tabs[2]!] : [tabs[2]!, tabs[0]!]
    await sibling.cluster.click()
    await sibling.page.locator('.strip').nth(2).waitFor()
    await voter.crash()
    await tabs[1]!.cluster.click()
    await sibling.add('Tent')
    for (const { page } of [sibling, tabs[1]!]) {
      await page.locator('.strip', { hasText: 'Tent' }).nth(2).waitFor()
      await page.getByRole('rowheader', { name: /Closed; .+ runs its node/ }).waitFor()
    }
  }))
