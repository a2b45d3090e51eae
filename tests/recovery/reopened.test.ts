import { expect, test } from 'vitest'
import { add } from '../supervisor/replicas.ts'
import { BrowsersFixture, texts } from '../supervisor/fixture.ts'

test.each([
  ['as a learner', 0],
  ['as a voter', 1_000],
])(
  'G5, G7: a page that closes soon after joining another cluster %s shows what was agreed there when it reopens offline',
  async (_, wait) => {
    const fixture = await BrowsersFixture.open(10)
    const { laptop, phone } = await fixture.twoVoters()
    fixture.laptop.net.get('a')!.cut(['b', 'c'])
    await fixture.until(() => phone.canForceNewCluster)
    await phone.forceNewCluster()
    await fixture.submit(phone, add('salt'))
    fixture.laptop.net.get('a')!.heal()
    await fixture.until(() => phone.host.cluster === laptop.host.cluster && !phone.isSwitching)
    for (const text of ['eggs', 'ham', 'tea']) await fixture.submit(phone, add(text))
    await fixture.pass(wait)
    phone.leave()

    fixture.laptop.net.get('a')!.cut(['b', 'c'])
    const again = await fixture.tab(fixture.phone, 'c')
    for (let attempts = 0; attempts < 15; attempts++) {
      // The last item may not be known to be committed.
      expect(texts(again)).toEqual(expect.arrayContaining(['ham', 'eggs', 'salt', 'milk']))
      await fixture.pass(1_000)
    }
  },
)

test("G5, G7: a page that closes right after its merge shows both clusters' items when it reopens offline", async () => {
  const fixture = await BrowsersFixture.open(10)
  const { laptop, phone } = await fixture.twoVoters()
  fixture.laptop.net.get('a')!.cut(['b', 'c'])
  await fixture.until(() => phone.canForceNewCluster)
  await phone.forceNewCluster()
  await fixture.submit(phone, add('salt'))
  await fixture.submit(laptop, add('eggs'))
  fixture.laptop.net.get('a')!.heal()
  for (let attempts = 0; attempts < 5_000 && texts(phone).length < 3; attempts++) await fixture.pass(5)
  phone.leave()

  fixture.laptop.net.get('a')!.cut(['b', 'c'])
  const again = await fixture.tab(fixture.phone, 'c')
  expect(texts(again)).toEqual(['salt', 'eggs', 'milk'])
})
