/** Fields of package.json that must agree with something else. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { BUILD } from '../shared/limits.ts'

interface Manifest {
  readonly version: string
  readonly main?: string
  readonly exports: { readonly '.': { readonly default: string } }
}

const manifest: Manifest = JSON.parse(readFileSync(join(import.meta.dirname, '../package.json'), 'utf8'))

test('BUILD is the version in package.json', () => {
  expect(BUILD).toBe(manifest.version)
})

test("`main` in package.json is the browser's entry, for bundlers that ignore `exports`, such as Parcel 2", () => {
  expect(manifest.main).toBe(manifest.exports['.'].default)
})
