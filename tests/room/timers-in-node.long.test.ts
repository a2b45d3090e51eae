/** Timers, `onPeople` and `room.now()` through `openRoom` in Node, with real signaling, storage and clocks. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { openRoom } from '../../library/room/open-in-node.ts'
import type { CommandContext } from '../../library/room/types.ts'
import { startServer } from '../../server/server.ts'

interface Quiz {
  endsAt: number | null
  /** How late each reveal was, in ms. */
  reveals: number[]
  names: string[]
}

const start: Quiz = { endsAt: null, reveals: [], names: [] }
const QUIZ = {
  start,
  commands: {
    ask: (state: Quiz, delay: number, { now }: CommandContext) => (state.endsAt = now + delay),
    reveal: (state: Quiz, _: undefined, { now }: CommandContext) => void state.reveals.push(now - state.endsAt!),
    fail() {
      throw new Error('Out of questions')
    },
  },
  timers: { reveal: (state: Quiz) => state.endsAt, fail: (state: Quiz) => state.endsAt },
  onPeople: (state: Quiz, people: readonly { readonly name: string }[]) =>
    void (state.names = people.map(({ name }) => name)),
}

test('the next leader fires the timer of a leader that has left, and tells onPeople', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'timers-'))
  const server = await startServer({ port: 0, host: 'localhost' })
  const errors = vi.spyOn(console, 'error').mockImplementation(() => {})
  const ada = await openRoom({
    ...QUIZ,
    me: { name: 'Ada' },
    link: `http://localhost:${server.port}/`,
    folder: join(folder, 'ada'),
  })
  const ben = await openRoom({ ...QUIZ, me: { name: 'Ben' }, link: ada.link, folder: join(folder, 'ben') })
  onTestFinished(async () => {
    await Promise.all([ada.leave(), ben.leave()])
    await server.close()
    errors.mockRestore()
    rmSync(folder, { recursive: true })
  })
  await expect.poll(() => ben.state.names, { timeout: 20_000 }).toEqual(['Ada', 'Ben'])
  const endsAt = await ben.do.ask(3_000)
  expect(ben.now()).toBeGreaterThanOrEqual(endsAt - 3_000)
  await ada.leave()
  await expect.poll(() => ben.state.names, { timeout: 30_000 }).toEqual(['Ben'])
  expect(ben.state.reveals).toHaveLength(1)
  expect(ben.state.reveals[0]).toBeGreaterThanOrEqual(0)
  expect(ben.now()).toBeGreaterThan(endsAt)
  expect(errors.mock.calls).toEqual([['Flotilla: fail failed: Out of questions', new Error('Out of questions')]])
}, 60_000)
