import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

test('the modules that npm start and npm test import before they install need no package', () => {
  const clone = mkdtempSync(join(tmpdir(), 'flotilla-clone-'))
  onTestFinished(() => rmSync(clone, { recursive: true }))
  for (const path of ['scripts', 'package.json']) cpSync(path, join(clone, path), { recursive: true })
  mkdirSync(join(clone, 'examples'))
  const code = ['build', 'check', 'durations', 'install', 'options', 'programs']
    .map((name) => `import './scripts/${name}.mjs'`)
    .join('\n')
  const { status, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', code], {
    cwd: clone,
    encoding: 'utf8',
  })
  expect([status, stderr]).toEqual([0, ''])
})
