/** A green gate has skipped no test for a missing program: scripts/programs.mjs installs all that the tests look for. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { findChromium, findFirefox } from './support/browser.ts'
import { hasPostgres } from './support/postgres.ts'
import { findProgram } from './support/programs.ts'
import { hasWebKit } from './support/webkit.ts'

/** These folders are not part of the gate. */
const OUTSIDE_GATE = /^(machines|soak|bench(?!.*\.test\.ts))\W/
/** npm comes with Node. The others have checks of their own below, which also look outside the PATH. */
const FOUND_OTHERWISE = ['npm', 'initdb', 'chromium-headless-shell']

const sources = readdirSync(import.meta.dirname, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.ts') && !OUTSIDE_GATE.test(file))
  .map((file) => readFileSync(join(import.meta.dirname, file), 'utf8'))
const wanted = [
  ...new Set(sources.flatMap((text) => [...text.matchAll(/findProgram\('([^']+)'\)/g)].map(([, name]) => name!))),
].filter((name) => !FOUND_OTHERWISE.includes(name))

test('the gate installs every program that a test looks for', () => {
  const installer = readFileSync(join(import.meta.dirname, '../scripts/programs.mjs'), 'utf8')
  expect(wanted).toEqual(expect.arrayContaining(['nginx', 'caddy', 'redis-server']))
  expect(wanted.filter((name) => !installer.includes(`names: ['${name}']`))).toEqual([])
})

test.runIf(process.env['FLOTILLA_STRICT'] === '1')('in a strict run, the tests find every program', () => {
  expect(wanted.filter((name) => findProgram(name) === null)).toEqual([])
  const found = { chromium: findChromium() !== null, firefox: findFirefox() !== null, webKit: hasWebKit(), hasPostgres }
  expect(found).toEqual({ chromium: true, firefox: true, webKit: true, hasPostgres: true })
})
