import { expect, test } from 'vitest'
import { add } from '../supervisor/replicas.ts'
import { Scene, texts } from '../supervisor/fixture.ts'

test.each([
  ['as a learner', 0],
  ['as a voter', 1_000],
])(
  'G5, G7: a page that closes soon after it came to the others, %s, shows all that was agreed there when it opens alone',
  async (_, wait) => {
    const scene = await Scene.open(10)
    const { laptop, phone } = await scene.twoVoters()
    scene.laptop.net.get('a')!.cut(['b', 'c'])
    await scene.until(() => phone.canGoOn)
    await phone.goOn()
    await scene.give(phone, add('salt'))
    scene.laptop.net.get('a')!.heal()
    await scene.until(() => phone.host.cluster === laptop.host.cluster && !phone.isMoving)
    for (const text of ['eggs', 'ham', 'tea']) await scene.give(phone, add(text))
    await scene.pass(wait)
    phone.leave()

    scene.laptop.net.get('a')!.cut(['b', 'c'])
    const again = await scene.tab(scene.phone, 'c')
    for (let looks = 0; looks < 15; looks++) {
      // The last one may not be known to be agreed.
      expect(texts(again)).toEqual(expect.arrayContaining(['ham', 'eggs', 'salt', 'milk']))
      await scene.pass(1_000)
    }
  },
)

test('G5, G7: a page that closes as soon as its items are with the others shows theirs, too, when it opens alone', async () => {
  const scene = await Scene.open(10)
  const { laptop, phone } = await scene.twoVoters()
  scene.laptop.net.get('a')!.cut(['b', 'c'])
  await scene.until(() => phone.canGoOn)
  await phone.goOn()
  await scene.give(phone, add('salt'))
  await scene.give(laptop, add('eggs'))
  scene.laptop.net.get('a')!.heal()
  for (let looks = 0; looks < 5_000 && texts(phone).length < 3; looks++) await scene.pass(5)
  phone.leave()

  scene.laptop.net.get('a')!.cut(['b', 'c'])
  const again = await scene.tab(scene.phone, 'c')
  expect(texts(again)).toEqual(['salt', 'eggs', 'milk'])
})
