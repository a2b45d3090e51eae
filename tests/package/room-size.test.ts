import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { builtPage } from '../support/site.ts'

test('room.js is a single file of at most 109 KB gzipped', async () => {
  const room = readFileSync(join(await builtPage(), 'room.js'))
  expect(gzipSync(room, { level: 9 }).length).toBeLessThanOrEqual(109 * 1_024)
  expect(room.toString()).not.toMatch(/\bimport\s*["'{*]|\bimport\(["'](?!data:)/)
})
