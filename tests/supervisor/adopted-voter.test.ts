import { expect, test } from 'vitest'
import { BrowsersFixture, texts } from './fixture.ts'
import { add } from './replicas.ts'

test.each([[['b']], [['b', 'c']], [['b', 'c', 'd']]])(
  'A9: if the only voter closes before the tabs %j vote, each ends with one node, and one of those leads',
  async (names) => {
    const fixture = await BrowsersFixture.open()
    const first = await fixture.tab(fixture.laptop, 'a')
    await fixture.submit(first, add('milk'))
    const tabs = []
    for (const name of names) tabs.push(await fixture.tab(fixture.laptop, name))
    await fixture.pass(300)
    expect(first.status.learners).toHaveLength(names.length)
    first.leave()
    await fixture.pass(5_000)

    const mains = tabs.map(({ status }) => status.id!)
    expect(tabs.flatMap(({ status }) => status.hosted)).toEqual(mains)
    expect(tabs[0]!.status.voters.toSorted()).toEqual(mains.toSorted())
    expect(mains).toContain(tabs[0]!.status.leader)
    await fixture.submit(tabs[0]!, add('eggs'))
    expect(texts(tabs[0]!).toSorted()).toEqual(['eggs', 'milk'])
  },
)
