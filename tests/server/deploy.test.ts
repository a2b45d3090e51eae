/** Properties of the files in server/deploy that hosting platforms depend on. deploy.long.test.ts runs the files. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const ROOT = join(import.meta.dirname, '../..')
const read = (name: string): string => readFileSync(join(ROOT, 'server/deploy', name), 'utf8')

test("a server that exits at once is restarted slowly enough for systemd's limit of five starts in ten seconds", () => {
  const [, seconds = '0.1'] = /^RestartSec=([\d.]+)$/m.exec(read('flotilla.service')) ?? []
  expect(5 * Number(seconds)).toBeGreaterThan(10)
})

test('the volume for kept lists is declared in compose.yaml and not in the Containerfile', () => {
  expect(read('Containerfile')).not.toMatch(/^VOLUME/m)
  expect(read('compose.yaml')).toContain('- lists:/data')
})

test("compose.yaml enables IPv6, so that Caddy sees each IPv6 visitor's own address", () => {
  expect(read('compose.yaml')).toMatch(/^networks:\n {2}default:\n(?: +#.*\n)* {4}enable_ipv6: true$/m)
})

test('the docs never run the package through an npx that could fetch its name from the registry', () => {
  const pages = [
    'README.md',
    ...readdirSync(join(ROOT, 'docs')).flatMap((name) => (name.endsWith('.md') ? `docs/${name}` : [])),
  ]
  // Without the dashes, npx would take options such as --port for its own.
  expect(pages.filter((page) => /npx (?:--no )?flotilla/.test(readFileSync(join(ROOT, page), 'utf8')))).toEqual([])
})

test('backups and their partial files stay out of Git and the build context, in any folder', () => {
  const patterns = ['*.backup', '*.partial']
  expect(read('../../.gitignore').split('\n')).toEqual(expect.arrayContaining(patterns))
  // Unlike Git, Docker matches a bare pattern only at the top.
  expect(read('../../.dockerignore').split('\n')).toEqual(
    expect.arrayContaining(patterns.map((pattern) => `**/${pattern}`)),
  )
  expect(read('../../docs/kept-lists.md')).not.toMatch(/--volume "?(?:\$PWD|\.)/)
})

test('compose.yaml limits the log of each service', () => {
  const compose = read('compose.yaml')
  expect(compose.match(/^ {4}logging:/gm)?.length).toBe(compose.match(/^ {4}restart:/gm)!.length)
  expect(compose).toContain('max-size:')
})

test('the compose project is named in new .env files only, because a name in compose.yaml would orphan existing volumes', () => {
  expect(read('compose.yaml')).not.toMatch(/^name:/m)
  expect(read('../../docs/running.md')).toMatch(/COMPOSE_PROJECT_NAME=.* \.env/)
})
