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
  const pages = ['README.md', ...readdirSync(join(ROOT, 'docs')).flatMap((name) => (name.endsWith('.md') ? `docs/${name}` : []))]
  // Without the dashes, npx would take options such as --port for its own.
  expect(pages.filter((page) => /npx (?:--no )?flotilla/.test(readFileSync(join(ROOT, page), 'utf8')))).toEqual([])
})
