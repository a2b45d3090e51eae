/** The table of releases is complete. A missing row would silently drop that release from every compatibility test. */
import { readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { fixtureFile, fixtureName } from './support/released.ts'
import { FIXTURE_KINDS, hasFixture, RELEASES } from './support/releases.ts'

test('the table of releases has every version of the changelog except the newest, each with its commit', () => {
  const changelog = readFileSync(join(import.meta.dirname, '../CHANGELOG.md'), 'utf8')
  const headings = [...changelog.matchAll(/^## (\S+)(?: \((\w+), )?/gm)].map(([, version, commit]) => [version, commit])
  // The newest version gets its commit when it is recorded.
  const recorded = headings.filter(([, commit], at) => at > 0 || commit !== undefined).toReversed()
  const rows = RELEASES.filter(({ version }) => !version.endsWith('-dev'))
  expect(rows.map(({ version, commit }) => [version, commit])).toEqual(recorded)
})

test('the archives are exactly the fixtures of the releases in the table', () => {
  const files = RELEASES.flatMap(({ version, fixtures }) =>
    FIXTURE_KINDS.filter((kind) => hasFixture(version, kind)).map((kind) => fixtureFile(fixtureName(kind, fixtures))),
  )
  const archives = readdirSync(dirname(files[0]!)).filter((name) => name.startsWith('released'))
  expect(archives.toSorted()).toEqual(files.map((file) => basename(file)).toSorted())
})
