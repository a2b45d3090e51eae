/** `deleteRoom` in real pages, with the recipe of docs/rooms.md by which each page removes its own copy. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { block } from '../package/manual.ts'
import { RoomEnvironment, SEATS, type RoomTab } from '../support/room-tab.ts'

const keep = mkdtempSync(join(tmpdir(), 'flotilla-rooms-'))
const rooms = new RoomEnvironment({ keep })
afterAll(() => rooms.close().finally(() => rmSync(keep, { recursive: true })))

const KEPT = `{ ...${SEATS}, keeper: 'server' }`
const run = ({ page }: RoomTab, code: string): Promise<unknown> =>
  page.evaluate(`import('/flotilla/room.js').then(({ deleteRoom, forgetRoom, readRoom }) => { ${code} })`)
const journals = ({ page }: RoomTab): Promise<number> =>
  page.evaluate(`Promise.all([navigator.storageBuckets.keys(), indexedDB.databases()])
    .then((all) => all.flat().filter((one) => /^flotilla-(node|log)/.test(one.name ?? one)).length)`)

test('O40: a page deletes its open room, and it and a member that returns later remove their copies', async () => {
  const ada = await rooms.open('ada', 'Ada', '', KEPT)
  await ada.do('take', 1)
  const { link } = await ada.view()
  await (await rooms.open('ben', 'Ben', link, KEPT)).page.close()
  await run(ada, block('whyNotKept, link'))
  expect(await journals(ada)).toBeGreaterThan(0)
  expect(await run(ada, 'return deleteRoom({ link: room.link })')).toBe(true)
  await expect.poll(() => journals(ada)).toBe(0)

  const ben = await rooms.open('ben', 'Ben', link, KEPT)
  expect(Object.keys((await ben.view()).state.seats)).toEqual(['1'])
  await run(ben, block('whyNotKept, link'))
  await expect.poll(() => journals(ben)).toBe(0)
  expect(await run(ben, `return readRoom({ ...${SEATS}, link: '${link}' })`)).toBeNull()
})
