/**
 * Checks the rules of the repository. Each rule is also tested with a violation in a small tree that is otherwise fine.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { findViolations, unusedImportRules } from './architecture/rules.ts'
import { readTree } from './architecture/tree.ts'
import { ISOLATED, PURE } from './support/pure-tests.ts'

const root = join(import.meta.dirname, '..')
const read = (path: string): string => readFileSync(join(root, path), 'utf8')

test(
  'the repository violates none of its rules for imports, globals, type names and file length',
  { timeout: 60_000 },
  () => {
    const tree = readTree(root)
    expect(tree.size).toBeGreaterThan(20)
    expect(findViolations(tree).join('\n')).toBe('')
  },
)

test('exactly the test files that mock a module or count its blocks are isolated from the others of their folder', () => {
  const isolated = [...readTree(root)]
    .filter(
      ([path, text]) =>
        path.startsWith('tests/') &&
        PURE.includes(path.split('/')[1]!) &&
        /vi\.(doM|m)ock\(|startPreciseCoverage/.test(text),
    )
    .map(([path]) => path)
  expect(isolated.toSorted()).toEqual(ISOLATED.toSorted())
})

test('the architecture check reads every folder and file in the table of imports', () => {
  const tree = readTree(root)
  expect(unusedImportRules(tree)).toEqual([])
  const withoutLibrary = new Map([...tree].filter(([path]) => !path.startsWith('library/')))
  expect(unusedImportRules(withoutLibrary)).toContain('library')
})

/** The violations in a tree with these files. */
const inspect = (files: Readonly<Record<string, string>>): readonly string[] =>
  findViolations(new Map(Object.entries(files)))

const FINE = {
  'shared/limits.ts': 'export const LIMITS = { items: 5_000 }',
  'shared/raft/types.ts': 'export type Term = number',
  'shared/raft/step.ts':
    "import type { Term } from './types.ts'\nexport const step = (term: Term): Term => Math.max(term, 1)",
  'shared/list/list.ts':
    "import { LIMITS } from '../limits.ts'\n/** A Date, said in a comment, setTimeout too. */\nexport const most = LIMITS.items",
  'shared/wire/keys.ts': "import { hkdf } from '@noble/hashes/hkdf.js'\nexport const derive = hkdf",
  'shared/wire/hash.ts': "import { sha256 } from '@noble/hashes/sha2.js'\nexport const hash = sha256",
  'shared/host/ports.ts':
    "import type { Term } from '../raft/types.ts'\nexport interface Clock { now(): Promise<Term> }",
  'shared/supervisor/supervisor.ts':
    "import type { Clock } from '../host/ports.ts'\nexport const live = async (clock: Clock) => await clock.now()",
  'server/main.ts':
    "import { createServer } from 'node:http'\nimport '../shared/limits.ts'\ncreateServer()\nsetTimeout(() => {}, Date.now())",
  'client/network/mesh.ts': "import Peer from 'simple-peer/simplepeer.min.js'\nexport const peer = Peer",
  'client/tab/tab.ts': "import { peer } from '../network/mesh.ts'\nexport const tab = peer",
  'client/view.ts': 'export interface View { readonly title: string }',
  'client/ui/App.svelte':
    "<script lang=\"ts\">\n  import { onMount } from 'svelte'\n  import type { View } from '../view.ts'\n  let { view }: { view: View } = $props()\n</script>\n<p>import './x.ts'</p>",
  'client/main.ts':
    "import { mount } from 'svelte'\nimport App from './ui/App.svelte'\nimport './ui/flotilla.css'\nmount(App, {})",
}

test('the architecture check reports nothing for a tree that follows the rules', () => {
  expect(inspect(FINE)).toEqual([])
})

test('the architecture check reports two exported types with the same name', () => {
  expect(inspect({ ...FINE, 'server/term.ts': 'export class Term {}' })).toEqual([
    'server/term.ts: shared/raft/types.ts exports a Term, too',
  ])
})

describe('imports', () => {
  test.each([
    ['store.ts', './encrypted/hold.ts'],
    ['admission.ts', './postgres/database.ts'],
    ['postgres/schema.ts', '../folder/inventory.ts'],
    ['folder/inventory.ts', '../keeper.ts'],
    ['readable/open-lists.ts', '../folder/inventory.ts'],
  ])("the architecture check reports the keeper's %s if it imports %s from a higher layer", (file, target) => {
    expect(inspect({ ...FINE, [`server/keeper/${file}`]: `import '${target}'` })).toEqual([
      expect.stringContaining('may not import server/keeper/'),
    ])
  })

  test.each([
    ['shared/raft/log.ts', "import { LIMITS } from '../limits.ts'", 'shared/raft may not import shared/limits.ts'],
    [
      'shared/raft/log.ts',
      "import type { Clock } from '../host/ports.ts'",
      'shared/raft may not import shared/host/ports.ts',
    ],
    ['shared/raft/log.ts', "export * from '../list/list.ts'", 'shared/raft may not import shared/list/list.ts'],
    [
      'shared/raft/log.ts',
      "export type A = import('../list/list.ts').A",
      'shared/raft may not import shared/list/list.ts',
    ],
    ['shared/raft/log.ts', "import { encode } from '@msgpack/msgpack'", 'shared/raft may not import @msgpack/msgpack'],
    [
      'shared/list/text.ts',
      "import type { Term } from '../raft/types.ts'",
      'shared/list may not import shared/raft/types.ts',
    ],
    [
      'shared/replica/replica.ts',
      "import { most } from '../list/list.ts'",
      'shared/replica may not import shared/list/list.ts',
    ],
    [
      'shared/wire/codec.ts',
      "import type { Clock } from '../host/ports.ts'",
      'shared/wire may not import shared/host/ports.ts',
    ],
    [
      'shared/host/host.ts',
      "import { live } from '../supervisor/supervisor.ts'",
      'shared/host may not import shared/supervisor/supervisor.ts',
    ],
    [
      'shared/supervisor/start.ts',
      "import { run } from '../sim/run.ts'",
      'shared/supervisor may not import shared/sim/run.ts',
    ],
    [
      'shared/sim/sim.ts',
      "import { tab } from '../../client/tab/tab.ts'",
      'shared/sim may not import client/tab/tab.ts',
    ],
    [
      'shared/signaling.ts',
      "import type { Term } from './raft/types.ts'",
      'shared/signaling.ts may not import shared/raft/types.ts',
    ],
    [
      'server/rooms.ts',
      "import { peer } from '../client/network/mesh.ts'",
      'server may not import client/network/mesh.ts',
    ],
    ['client/network/link.ts', "await import('../../server/main.ts')", 'client/network may not import server/main.ts'],
    [
      'client/network/link.ts',
      "import { tab } from '../tab/tab.ts'",
      'client/network may not import client/tab/tab.ts',
    ],
    [
      'client/storage/journal.ts',
      "import { peer } from '../network/mesh.ts'",
      'client/storage may not import client/network/mesh.ts',
    ],
    ['client/storage/journal.ts', "import { readFileSync } from 'node:fs'", 'client/storage may not import node:'],
    [
      'client/tab/clock.ts',
      "new Worker(new URL('../state/wake.ts', import.meta.url))",
      'client/tab may not import client/state/wake.ts',
    ],
    [
      'client/tab/clock.ts',
      "import Wake from '../state/wake.ts?worker'",
      'client/tab may not import client/state/wake.ts',
    ],
    [
      'client/state/cluster.ts',
      "import { peer } from '../network/mesh.ts'",
      'client/state may not import client/network/mesh.ts',
    ],
    [
      'client/state/cluster.ts',
      "import type { Host } from '../../shared/host/host.ts'",
      'client/state may not import shared/host/host.ts',
    ],
    [
      'client/state/cluster.ts',
      "import App from '../ui/App.svelte'",
      'client/state may not import client/ui/App.svelte',
    ],
    [
      'client/ui/Row.svelte',
      '<script lang="ts">\n  import { tab } from \'../tab/tab.ts\'\n</script>',
      'client/ui may not import client/tab/tab.ts',
    ],
    [
      'client/ui/Row.svelte',
      "<script>\n  import { LIMITS } from '../../shared/limits.ts'\n</script>",
      'client/ui may not import shared/limits.ts',
    ],
    [
      'server/keeper/keeper.ts',
      "import { host } from '../../library/host.ts'",
      'server/keeper may not import library/host.ts',
    ],
    [
      'server/rooms.ts',
      "import { scene } from '../tests/support/scene.ts'",
      'server may not import tests/support/scene.ts',
    ],
  ])('reports a forbidden import in %s: %s', (path, text, expected) => {
    const line = path.endsWith('.svelte') ? 2 : 1
    expect(inspect({ ...FINE, [path]: text })).toContain(`${path}:${line}: ${expected}`)
  })

  test('reports a file that the table of imports does not cover', () => {
    expect(inspect({ ...FINE, 'shared/misc/odd.ts': '' })).toEqual([
      'shared/misc/odd.ts: has no place in the table of imports',
    ])
  })

  test('reports a package that two files import', () => {
    const found = inspect({
      ...FINE,
      'client/network/link.ts': "import type Peer from 'simple-peer'\nexport type P = Peer",
    })
    expect(found).toEqual(['client/network/mesh.ts, client/network/link.ts: only one file may import simple-peer'])
  })

  test('reports an import cycle with its path, also through type-only imports', () => {
    const found = inspect({
      ...FINE,
      'shared/raft/a.ts': "import type { B } from './b.ts'\nexport type A = B",
      'shared/raft/b.ts': "import { c } from './c.ts'\nexport type B = typeof c",
      'shared/raft/c.ts': "import type { A } from './a.ts'\nexport const c: A | null = null",
    })
    expect(found).toEqual([
      'shared/raft/a.ts -> shared/raft/b.ts -> shared/raft/c.ts -> shared/raft/a.ts: a cycle of imports',
    ])
  })
})

describe('banned globals and keywords', () => {
  test.each([
    ['shared/raft/log.ts', 'const now = Date.now()', 'Date'],
    ['shared/raft/log.ts', 'const dice = Math.random()', 'Math.random'],
    ['shared/raft/log.ts', "const dice = Math['random']()", 'Math.random'],
    ['shared/raft/log.ts', 'const { random } = Math', 'Math'],
    ['shared/raft/log.ts', 'export async function step() {}', 'async'],
    ['shared/list/log.ts', 'export const step = async () => {}', 'async'],
    ['shared/replica/log.ts', 'export let later: Promise<void>', 'Promise'],
    ['shared/list/log.ts', 'export const one = await two', 'await'],
    ['shared/list/log.ts', 'for await (const one of two) one()', 'await'],
    ['shared/list/log.ts', "export const low = 'A'.toLowerCase()", '.toLowerCase'],
    ['shared/supervisor/log.ts', 'setTimeout(() => {}, 10)', 'setTimeout'],
    ['shared/supervisor/log.ts', "console.log('here')", 'console'],
    ['shared/host/log.ts', 'const now = performance.now()', 'performance'],
    ['shared/host/log.ts', 'const now = globalThis.performance.now()', 'globalThis'],
    ['client/visualizer/playback/log.ts', 'const now = Date.now()', 'Date'],
    ['shared/sim/log.ts', 'const dice = () => Math.random()', 'Math.random'],
    ['client/state/log.ts', 'const main = open.client.host.main', '.host'],
    ['client/state/log.ts', 'const { host } = client', 'host'],
    ['server/log.ts', 'export default 1', 'export default'],
    ['client/tab/log.ts', 'export default function log() {}', 'export default'],
    ['client/tab/log.ts', 'export default class Log {}', 'export default'],
  ])('reports a banned word in %s: %s', (path, text, word) => {
    expect(inspect({ ...FINE, [path]: text }).join('\n')).toContain(`${path}:1: ${word} is not allowed here`)
  })

  test('does not report a banned word in a property name, a string or a comment', () => {
    const text =
      "export const a = { Date: 1, async: 2 }\nexport const b = a.Date + Math.floor(1.5) // Math.random\nexport const c = 'await'"
    expect(inspect({ ...FINE, 'shared/raft/log.ts': text })).toEqual([])
  })
})

describe('files', () => {
  test.each(['shared/raft/long.ts', 'client/ui/Long.svelte', 'scripts/long.mjs'])(
    'reports %s when it has more than 700 lines',
    (path) => {
      expect(inspect({ ...FINE, [path]: '\n'.repeat(700) })).toEqual([])
      expect(inspect({ ...FINE, [path]: '\n'.repeat(701) })).toEqual([`${path}: 701 lines, more than 700`])
    },
  )

  test('does not limit the length of a test file', () => {
    expect(inspect({ ...FINE, 'tests/raft/long.test.ts': '\n'.repeat(2_000) })).toEqual([])
  })

  test('does not limit the length of a stylesheet', () => {
    expect(inspect({ ...FINE, 'client/ui/flotilla.css': '\n'.repeat(2_000) })).toEqual([])
  })
})

describe('compiler and package configuration', () => {
  test.each([
    // The oldest supported browsers lack parts of ES2024.
    ['shared', ['ES2023'], []],
    // A keeper runs the same code as a page.
    ['server', ['ES2023', 'DOM', 'DOM.Iterable'], ['node']],
  ])('the tsconfig of %s declares only the globals of its environment', (folder, lib, types) => {
    const base = JSON.parse(read('tsconfig.base.json')).compilerOptions
    const own = JSON.parse(read(`${folder}/tsconfig.json`)).compilerOptions
    expect({ ...base, ...own }).toMatchObject({ lib, types, strict: true, erasableSyntaxOnly: true })
  })

  test('package-lock.json names no registry', () => {
    const { packages } = JSON.parse(read('package-lock.json'))
    expect(Object.values<{ resolved?: string }>(packages).filter(({ resolved }) => resolved !== undefined)).toEqual([])
  })
})
