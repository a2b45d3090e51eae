/** `keeper: 'server'` with members in Node, real signaling and real storage. */
import { mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { openRoom } from '../../library/room/open-in-node.ts'
import { attachSignaling } from '../../server/attach.ts'

interface State {
  pages: string[]
}

const APP = {
  start: { pages: [] } as State,
  commands: {
    add: (state: State, length: number) => state.pages.push(String(state.pages.length).padEnd(length, '.')),
    rewrite: (state: State, letter: string) => void (state.pages[0] = letter.repeat(state.pages[0]!.length)),
    remove: (state: State) => void state.pages.pop(),
  },
}

function temporaryFolder() {
  const folder = mkdtempSync(join(tmpdir(), 'kept-room-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

async function serve(options: { keep?: string }) {
  const http = createServer()
  const signaling = attachSignaling(http, options)
  await new Promise<void>((resolve) => http.listen(0, 'localhost', resolve))
  onTestFinished(async () => {
    await signaling.close()
    http.closeAllConnections()
    http.close()
  })
  return `http://localhost:${(http.address() as AddressInfo).port}/`
}

function warnings() {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  return () => warn.mock.calls.flat()
}

test('O26a: a newcomer without the option finds the commands of a member that has left, and goes on alone', async () => {
  const link = await serve({ keep: temporaryFolder() })
  const first = await openRoom({ ...APP, link, keeper: 'server' })
  expect([first.kept, first.waiting]).toEqual([true, null])
  await first.do.add(1)
  await first.leave()
  const second = await openRoom({ ...APP, link: first.link })
  expect([second.state.pages, second.kept, second.waiting]).toEqual([['0'], true, null])
  expect(await second.do.add(1)).toBe(2)
  await second.leave()
})

test('O26a: a server that keeps no rooms leaves an ordinary room, and a warning that names the cause', async () => {
  const warned = warnings()
  const room = await openRoom({ ...APP, link: await serve({}), keeper: 'server' })
  expect([await room.do.add(1), room.kept, room.waiting]).toEqual([1, false, null])
  expect(warned()).toEqual([expect.stringContaining('`keep` for attachSignaling')])
  await room.leave()
})

test('O26: a member with a folder is warned when it joins a room that the server keeps', async () => {
  const warned = warnings()
  const kept = await openRoom({ ...APP, link: await serve({ keep: temporaryFolder() }), keeper: 'server' })
  const backend = await openRoom({ ...APP, link: kept.link, folder: temporaryFolder() })
  expect(await backend.do.add(1)).toBe(1)
  expect(warned()).toEqual([expect.stringContaining('Use one of the two')])
  await backend.leave()
  await kept.leave()
})

test('O26e: a state at the limit refuses to grow, and can still be changed, reopened and made smaller', async () => {
  const warned = warnings()
  const room = await openRoom({ ...APP, link: await serve({ keep: temporaryFolder() }), keeper: 'server' })
  for (let pages = 0; pages < 4; pages++) await room.do.add(1_000_000)
  await expect(room.do.add(1_000_000)).rejects.toThrow(/the server keeps at most \d+\. Remove something/)
  for (const letter of 'abcdefghijklmnop') await room.do.rewrite(letter)
  await room.leave()
  const next = await openRoom({ ...APP, link: room.link })
  await next.do.remove()
  expect([next.state.pages.map((page) => page[0]), next.kept, warned()]).toEqual([['p', '1', '2'], true, []])
  await next.leave()
}, 120_000)
