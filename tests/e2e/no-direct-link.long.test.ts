/** Two people in one room whom no direct link joins: they meet all the same, and no page says that nobody is there. */
import { afterAll, expect, test } from 'vitest'
import { keepWords, wordsOf } from '../support/said-words.ts'
import { relaysOnly, withoutLinks } from '../support/broken-webrtc.ts'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

test.each([
  ['whose browser has no address to tell', 'relays', relaysOnly, /no address of its own/],
  ['whose browser has no WebRTC', 'none', withoutLinks, /no WebRTC/],
] as const)('N10: of two, one %s: they go on by way of the server, and the page says so', (_, name, spoil, why) =>
  environment.play(async (scenario) => {
    const { context } = await environment.machine(name)
    await spoil(context)
    await keepWords(context)
    const a = await scenario.found('A', 'A', 'Apart')
    await a.add('Tent')
    const b = await scenario.open(name, 'B', a.link)
    await scenario.seated([a, b])
    await b.add('Stove')
    expect(await scenario.agree([a, b])).toEqual(['Tent', 'Stove'])
    expect(await wordsOf(b.page)).not.toContain('Nobody')
    await a.cluster.click()
    await a.page.getByRole('row').filter({ hasText: ', over the server, slower' }).waitFor()
    await b.cluster.click()
    await b.page.getByRole('complementary', { name: 'Cluster' }).getByText(why).waitFor()
  }),
)

test('a browser without WebRTC keeps a list by itself, and names the tabs it cannot reach', () =>
  environment.play(async (scenario) => {
    const { context } = await environment.machine('alone')
    await withoutLinks(context)
    const a = await scenario.found('alone', 'A', 'By itself')
    await a.add('Tent')
    expect(await scenario.agree([a])).toEqual(['Tent'])
    await a.slip('This browser cannot reach others').waitFor()
  }))
