/** Fields of package.json that must agree with something else. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { BUILD } from '../shared/limits.ts'

interface Manifest {
  readonly version: string
}

const manifest: Manifest = JSON.parse(readFileSync(join(import.meta.dirname, '../package.json'), 'utf8'))

test('BUILD is the version in package.json', () => {
  expect(BUILD).toBe(manifest.version)
})
