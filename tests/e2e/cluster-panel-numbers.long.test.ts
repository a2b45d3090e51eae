/** The cluster panel of a list that has been in use for years: terms of nine digits, and indexes of six. */
import type { Page } from 'playwright-core'
import { afterAll, expect, test } from 'vitest'
import { LEVELS, REPLICA } from '../../shared/limits.ts'
import { ListReplica } from '../../shared/list-client/list-replica.ts'
import { hashOf } from '../../shared/raft/hash.ts'
import type { Entry } from '../../shared/raft/types.ts'
import { rewrite } from '../../shared/wire/journal-rewrite.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { TestEnvironment } from '../support/environment.ts'
import { fillStorage } from '../support/released-storage.ts'
import type { StoredBrowser } from '../support/released.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const SECRET = 'q7Lw-Zk3_RtY8uPa2mXc5A'
const [TERM, INDEX] = [123_456_780, 123_450]

/** A browser whose node is the only voter, with a snapshot and the entries of two further terms. */
function oldList(): StoredBrowser {
  const [node, machine, cluster] = ['a', 'b', 'c'].map((digit) => digit.repeat(32)) as [string, string, string]
  const noop = (index: number, term: number): Entry => ({ index, term, time: 0, body: { type: 'noop' } })
  const replica = new ListReplica(REPLICA)
  for (let index = 1; index <= INDEX; index++) replica.apply(noop(index, TERM))
  const [bytes, base] = [replica.snapshot()!, { index: INDEX, term: TERM, time: 0 }]
  const voters = [{ node, machine, levels: LEVELS, votes: true }]
  const snapshot = {
    ...base,
    configuration: { index: 1, configuration: { voters, learners: [] } },
    bytes,
    hash: hashOf(bytes),
  }
  const entries = [noop(INDEX + 1, TERM + 6), noop(INDEX + 2, TERM + 12)]
  const state = { term: TERM + 12, votedFor: node, commitIndex: INDEX + 2, compaction: { snapshot, base }, entries }
  const records = rewrite({ node, machine, cluster, nonce: 'n', createdAt: 0, incarnation: 1, ...state }, 1)
  const record = {
    node,
    room: keysOf(SECRET).room,
    lastTerm: state.term,
    lastIndex: INDEX + 2,
    incarnation: 1,
    retired: false,
  }
  return {
    origin: {
      settings: [['machine', { id: machine, name: '' }]],
      nodes: [[node, record]],
      lists: [],
      commands: [],
      settled: [],
    },
    journals: { [node]: records.map((one, at) => [at + 1, { bytes: Buffer.from(one).toString('base64') }]) },
  }
}

/** The long numbers that leave their cell or the window, or are broken across lines. */
const illegibleIn = (page: Page) =>
  page.getByRole('complementary').evaluate((panel) => {
    const wrong: string[] = []
    const texts = document.createTreeWalker(panel, NodeFilter.SHOW_TEXT)
    while (texts.nextNode()) {
      const parent = texts.currentNode.parentElement!
      const cell = (parent.closest('i, td, dd') ?? panel).getBoundingClientRect()
      // Some cells are only for screen readers.
      if (cell.height <= 1 || parent.closest('.hide') !== null) continue
      for (const { 0: number, index } of texts.currentNode.textContent!.matchAll(/\d{6,}/g)) {
        const range = new Range()
        range.setStart(texts.currentNode, index)
        range.setEnd(texts.currentNode, index + number.length)
        const [box, ...more] = range.getClientRects()
        const isOutside = box && (box.left < cell.left - 1 || box.right > Math.min(cell.right + 1, innerWidth))
        if (more.length > 0 || isOutside) wrong.push(`${number} in ${parent.outerHTML.slice(0, 80)}`)
      }
    }
    return wrong
  })

test('long terms and indexes are legible on a phone, beside the list and in the full window', () =>
  environment.play(async (scenario) => {
    const tab = await scenario.open('A', 'old')
    await fillStorage(scenario, tab, oldList())
    const { page } = tab
    await page.goto(`${scenario.url}#${SECRET}`)
    await page.reload()
    await tab.add('Oats')
    await scenario.open('B', 'new', page.url())
    await scenario.settled(scenario.tabs)
    await tab.addAll(['Jam'])
    await page.bringToFront()
    await tab.cluster.click()
    const panel = page.getByRole('complementary')
    await panel.getByText('A large term does not mean that many elections').waitFor()
    await panel.locator('button[data-node][data-role=leader]').click()
    await panel.getByText('currentTerm').waitFor()
    for (const place of ['panel', 'window']) {
      for (const width of [360, 1280]) {
        await page.setViewportSize({ width, height: 900 })
        await panel
          .locator('.strip i')
          .getByText(/^\d{9}$/)
          .first()
          .waitFor()
        await expect.poll(() => illegibleIn(page), { timeout: 30_000 }).toEqual([])
      }
      if (place === 'panel') await panel.getByRole('button', { name: /full window/i }).click()
    }
  }))
