import { readFileSync } from 'node:fs'
import { SourceMap } from 'node:module'
import { isAbsolute, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { builtPage } from '../support/site.ts'

test('room.js is a single file of at most 132.5 KiB gzipped', async () => {
  const room = readFileSync(join(await builtPage(), 'room.js'))
  expect(gzipSync(room, { level: 9 }).length).toBeLessThanOrEqual(132.5 * 1_024)
  expect(room.toString()).not.toMatch(/\bimport\s*["'{*]|\bimport\(["'](?!data:)/)
})

test("room.js keeps its libraries' error messages, and its source map leads to their lines", async () => {
  const file = join(await builtPage(), 'room.js')
  const lines = readFileSync(file, 'utf8').trimEnd().split('\n')
  expect(lines.at(-1)).toBe('//# sourceMappingURL=room.js.map')
  const map = JSON.parse(readFileSync(`${file}.map`, 'utf8'))
  expect(map.sources.filter(isAbsolute)).toEqual([])
  for (const message of ['Ice connection failed.', 'Unrecognized object', 'the address names another room']) {
    const line = lines.findIndex((text) => text.includes(message))
    const entry = new SourceMap(map).findEntry(line, lines[line]!.indexOf(message))
    const { originalSource, originalLine } = entry as { originalSource: string; originalLine: number }
    expect(map.sourcesContent[map.sources.indexOf(originalSource)].split('\n')[originalLine]).toContain(message)
  }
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
