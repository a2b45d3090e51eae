/**
 * Two tabs that cannot open a direct connection use the server relay, and neither page claims that the list has no
 * members online.
 */
import { afterAll, expect, test } from 'vitest'
import { recordNotices, recordedNotices } from '../support/recorded-notices.ts'
import { relaysOnly, withoutWebRtc } from '../support/broken-webrtc.ts'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

test.each([
  ['has no ICE candidates', 'relays', relaysOnly, /hides its network address/],
  ['has no WebRTC', 'none', withoutWebRtc, /WebRTC is unavailable/],
] as const)(
  'N10: when one of two browsers %s, they agree edits over the server relay and the cluster panel says why',
  (_, name, breakWebRtc, why) =>
    environment.play(async (scenario) => {
      const { context } = await environment.machine(name)
      await breakWebRtc(context)
      await recordNotices(context)
      const a = await scenario.createList('A', 'A', 'Apart')
      await a.add('Tent')
      const b = await scenario.open(name, 'B', a.link)
      await scenario.untilJoined([a, b])
      await b.add('Stove')
      expect(await scenario.agree([a, b])).toEqual(['Tent', 'Stove'])
      expect(await recordedNotices(b.page)).not.toContain('Nobody')
      await a.cluster.click()
      await a.page.getByRole('row').filter({ hasText: ', via the server, slower' }).waitFor()
      await b.cluster.click()
      await b.page.getByRole('complementary', { name: 'Cluster' }).getByText(why).waitFor()
    }),
)

test('a browser without WebRTC can edit a list alone, and shows that it cannot reach others', () =>
  environment.play(async (scenario) => {
    const { context } = await environment.machine('alone')
    await withoutWebRtc(context)
    const a = await scenario.createList('alone', 'A', 'By itself')
    await a.add('Tent')
    expect(await scenario.agree([a])).toEqual(['Tent'])
    await a.notice('This browser cannot reach others').waitFor()
  }))
