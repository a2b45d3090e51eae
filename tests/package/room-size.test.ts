import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { builtPage } from '../support/site.ts'

test('room.js is a single file of at most 125 KiB gzipped', async () => {
  const room = readFileSync(join(await builtPage(), 'room.js'))
  expect(gzipSync(room, { level: 9 }).length).toBeLessThanOrEqual(125 * 1_024)
  expect(room.toString()).not.toMatch(/\bimport\s*["'{*]|\bimport\(["'](?!data:)/)
})

test.each([
  ["simple-peer's audio and video", 'ERR_ADD_TRACK|ERR_REMOVE_TRACK'],
  ["simple-peer's statistics", 'googCandidatePair'],
  ["simple-peer's debug messages", 'flushing sender queue'],
  ["socket.io's WebTransport", 'new WebTransport'],
  ["MessagePack's timestamps", 'Unrecognized data size for timestamp'],
])('room.js does not contain %s', async (_, trace) => {
  expect(new RegExp(trace).test(readFileSync(join(await builtPage(), 'room.js'), 'utf8'))).toBe(false)
})
