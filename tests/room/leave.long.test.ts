/** `leave()` with pending commands, with members in Node and a real server. */
import { expect, onTestFinished, test } from 'vitest'
import { openRoom } from '../../library/room/open-in-node.ts'
import { start } from '../server/fixture.ts'
import { newFolder } from '../server/folders.ts'

const APP = { start: { count: 0 }, commands: { count: (state: { count: number }) => ++state.count } }

const serve = async (): Promise<string> => `http://localhost:${(await start({}, { keep: newFolder() })).port}/`

test('O17b: a command that is followed at once by leave() reaches the kept room', async () => {
  const first = await openRoom({ ...APP, link: await serve(), keeper: 'server' })
  const answer = first.do.count()
  await first.leave()
  const second = await openRoom({ ...APP, link: first.link })
  onTestFinished(() => second.leave())
  expect([await answer, second.state.count]).toEqual([1, 1])
})

test("O17b: a follower's commands that are followed at once by leave() are agreed", async () => {
  const leader = await openRoom({ ...APP, link: await serve() })
  onTestFinished(() => leader.leave())
  const follower = await openRoom({ ...APP, link: leader.link })
  const answers = [follower.do.count(), follower.do.count()]
  await follower.leave()
  expect(await Promise.all(answers)).toEqual([1, 2])
})
