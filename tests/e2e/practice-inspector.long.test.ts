/** The inspector in practice and in the cluster panel, by keyboard and by pointer. */
import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import type { Locator, Page } from 'playwright-core'
import { afterAll, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'

const AXE = createRequire(import.meta.url).resolve('axe-core/axe.min.js')
const environment = new TestEnvironment()
afterAll(() => environment.close())

const inspectorOf = (page: Page): Locator => page.getByRole('region', { name: 'Inspector' })
const textOf = async (page: Page): Promise<string> => (await inspectorOf(page).innerText()).replaceAll(/\s+/g, ' ')

/** The ids of the WCAG rules that the inspector violates. */
async function violations(page: Page): Promise<unknown> {
  await page.evaluate(await readFile(AXE, 'utf8'))
  return page.evaluate(`axe.run('[aria-label=Inspector]', { runOnly: ['wcag2a', 'wcag2aa', 'wcag22aa'] })
    .then(({ violations }) => violations.map(({ id }) => id))`)
}

test('in practice, the inspector shows a message selected by pointer or keyboard, and follows a selected node', () =>
  environment.play(async (scenario) => {
    const { page } = await scenario.open('S', 'S1', `${scenario.url}#practice`)
    const next = page.getByRole('button', { name: 'Next' })
    const request = page.locator('path.ballot').first()
    while ((await request.count()) === 0) await next.click()
    const { x, y } = (await request.boundingBox())!
    await page.mouse.click(x, y)
    expect(await textOf(page)).toMatch(
      /^RequestVote Ana to \w+ · In flight term 1 candidateId Ana lastLogIndex \d+ lastLogTerm 0/,
    )
    await page.keyboard.press('Escape')
    await expect.poll(() => inspectorOf(page).count()).toBe(0)

    await page.locator('button[data-node]', { hasText: 'Ana' }).click()
    expect(await textOf(page)).toMatch(
      /^Ana Candidate currentTerm 1 votedFor Ana commitIndex \d+ lastApplied \d+ Election timer \d+ ms/,
    )
    while ((await page.locator('button[data-role=leader]').count()) === 0) await next.click()
    expect(await textOf(page)).toMatch(/^Ana Leader .* nextIndex( \d+){4} matchIndex( \d+){4}/)
    expect(await violations(page)).toEqual([])

    await page.setViewportSize({ width: 390, height: 844 })
    expect(await textOf(page)).toContain('Election timer not running')
    await page.getByRole('button', { name: 'Messages', exact: true }).press('Enter')
    await inspectorOf(page)
      .getByRole('list', { name: 'Delivered' })
      .getByRole('button', { name: /^RequestVote Ana/ })
      .first()
      .press('Enter')
    expect(await textOf(page)).toContain('grants the vote')
    await page.keyboard.press('Escape')
    await expect.poll(() => page.locator(':focus').textContent()).toBe('Messages')
  }))

test('in the cluster panel, the inspector shows real tabs and their messages, and Escape closes only the inspector', () =>
  environment.play(async (scenario) => {
    const [tab] = await scenario.cluster(['S', 'S'], 'Trip')
    const { page } = tab!
    await tab!.cluster.click()
    await page.locator('button[data-role=leader]').click()
    await expect.poll(() => textOf(page)).toMatch(/Leader currentTerm \d+/)
    expect(await textOf(page)).not.toContain('lastApplied')
    await tab!.add('Rope')
    await page.getByRole('status', { name: 'Now' }).getByText('Rope').first().waitFor()
    await page.getByRole('button', { name: 'Messages', exact: true }).click()
    await page.getByRole('button', { name: 'Now', exact: true, disabled: false }).waitFor()
    await inspectorOf(page)
      .getByRole('button', { name: /^AppendEntries / })
      .first()
      .click()
    await expect.poll(() => textOf(page)).toMatch(/term \d+ .*prevLogIndex \d+/)
    await page.keyboard.press('Escape')
    await inspectorOf(page).waitFor({ state: 'detached' })
    expect(await page.getByRole('complementary', { name: 'Cluster' }).count()).toBe(1)
  }))
