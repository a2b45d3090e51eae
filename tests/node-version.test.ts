import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, test } from 'vitest'

/** Runs `flotilla --help` in a process that reports `version` as Node's. */
function helpOn(version: string) {
  const pretend = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '${version}' })`
  const command = join(import.meta.dirname, '../scripts/flotilla.mjs')
  return spawnSync(process.execPath, ['--import', pretend, command, '--help'], { encoding: 'utf8' })
}

test.each(['26.0.0', '27.1.0'])('the command runs without a warning on Node %s', (version) => {
  expect(helpOn(version)).toMatchObject({ status: 0, stderr: '', stdout: expect.stringContaining('flotilla') })
})

test.each(['20.19.0', '22.12.0', '25.9.0'])('the command asks for Node 26 on Node %s, and still runs', (version) => {
  const { status, stdout, stderr } = helpOn(version)
  expect(stderr).toContain(`needs Node 26 or later. This is Node ${version}.`)
  expect(stdout).toContain('flotilla')
  expect(status).toBe(0)
})

test.each(['18.20.0', '20.18.3', '21.7.0', '22.11.0'])('the command refuses to run on Node %s', (version) => {
  expect(helpOn(version)).toMatchObject({ status: 1, stdout: '', stderr: expect.stringContaining('needs Node 26') })
})
