import { spawnSync } from 'node:child_process'
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire, SourceMap } from 'node:module'
import { tmpdir } from 'node:os'
import { dirname, isAbsolute, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, onTestFinished, test } from 'vitest'
import { builtPage } from '../support/site.ts'

test('room.js is a single file of at most 165 KiB gzipped', async () => {
  const room = readFileSync(join(await builtPage(), 'room.js'))
  expect(gzipSync(room, { level: 9 }).length).toBeLessThanOrEqual(165 * 1_024)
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

test("room.js reads no web API by a name that the page's scripts can hide", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'flotilla-globals-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  copyFileSync(join(await builtPage(), 'room.js'), join(folder, 'room.js'))
  const config = { categories: { correctness: 'off' }, rules: { 'no-undef': ['error', { typeof: true }] } }
  writeFileSync(join(folder, '.oxlintrc.json'), JSON.stringify(config))
  const oxlint = join(dirname(createRequire(import.meta.url).resolve('oxlint/package.json')), 'bin', 'oxlint')
  const { stdout } = spawnSync(process.execPath, [oxlint, '-f', 'unix', 'room.js'], { cwd: folder, encoding: 'utf8' })
  const used = new Set(Array.from(stdout.matchAll(/'([\w$]+)' is not defined/g), ([, name]) => name))
  // A page cannot declare these.
  expect(used).toEqual(new Set(['document', 'location', 'window']))
})

test("room.js contains neither the parts that only lists use nor Node's streams", async () => {
  const { sources } = JSON.parse(readFileSync(join(await builtPage(), 'room.js.map'), 'utf8')) as { sources: string[] }
  const unwanted =
    /\/(?:trace-publisher|carets|election-stats|fault-switch)\.ts$|shared\/list|node_modules\/readable-stream\//
  expect(sources.filter((source) => unwanted.test(source))).toEqual([])
})

test("room.js contains simple-peer's source unedited", async () => {
  const map = JSON.parse(readFileSync(join(await builtPage(), 'room.js.map'), 'utf8'))
  const at = map.sources.findIndex((source: string) => source.endsWith('node_modules/simple-peer/index.js'))
  expect(map.sourcesContent[at]).toBe(readFileSync(createRequire(import.meta.url).resolve('simple-peer'), 'utf8'))
})
