import { readFileSync } from 'node:fs'
import { createRequire, SourceMap } from 'node:module'
import { isAbsolute, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { builtPage } from '../support/site.ts'

test('room.js is a single file of at most 136.1 KiB gzipped', async () => {
  const room = readFileSync(join(await builtPage(), 'room.js'))
  expect(gzipSync(room, { level: 9 }).length).toBeLessThanOrEqual(136.1 * 1_024)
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

test("room.js contains neither the parts that only lists use nor Node's streams", async () => {
  const { sources } = JSON.parse(readFileSync(join(await builtPage(), 'room.js.map'), 'utf8')) as { sources: string[] }
  const unwanted = /\/(?:trace-publisher|carets|election-stats|fault-switch)\.ts$|node_modules\/readable-stream\//
  expect(sources.filter((source) => unwanted.test(source))).toEqual([])
})

test("room.js contains simple-peer's source unedited", async () => {
  const map = JSON.parse(readFileSync(join(await builtPage(), 'room.js.map'), 'utf8'))
  const at = map.sources.findIndex((source: string) => source.endsWith('node_modules/simple-peer/index.js'))
  expect(map.sourcesContent[at]).toBe(readFileSync(createRequire(import.meta.url).resolve('simple-peer'), 'utf8'))
})
