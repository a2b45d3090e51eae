/** The rules of ARCHITECTURE.md as functions that find violations in a tree of files. */
import { posix } from 'node:path'
import { readSource, type Import, type Source, type Tree } from './source.ts'

interface Place {
  /** Our files and folders that it may import, besides itself. */
  readonly ours: readonly string[]
  /** Packages that it may import. */
  readonly packages: readonly string[]
}

/** Which folder may import which. A file belongs to the longest matching path. Every file must match one. */
const PLACES: Readonly<Record<string, Place>> = {
  'shared/limits.ts': { ours: [], packages: [] },
  'shared/signaling.ts': { ours: ['shared/limits.ts'], packages: [] },
  'shared/assert.ts': { ours: [], packages: [] },
  'shared/rate.ts': { ours: [], packages: [] },
  'shared/raft': { ours: ['shared/assert.ts'], packages: [] },
  'shared/replica': { ours: ['shared/assert.ts'], packages: [] },
  'shared/list': { ours: ['shared/assert.ts', 'shared/replica/machine.ts', 'shared/limits.ts'], packages: [] },
  'shared/recording': { ours: ['shared/raft', 'shared/limits.ts'], packages: ['valibot'] },
  'shared/wire': {
    ours: ['shared/assert.ts', 'shared/raft', 'shared/recording', 'shared/limits.ts'],
    packages: ['@msgpack/msgpack', '@noble/hashes', '@scure/base'],
  },
  'shared/host': { ours: ['shared/raft', 'shared/recording', 'shared/replica', 'shared/wire', 'shared/limits.ts'], packages: [] },
  'shared/life': { ours: ['shared/host', 'shared/raft', 'shared/replica', 'shared/wire', 'shared/limits.ts'], packages: [] },
  'shared/copies': {
    ours: ['shared/host', 'shared/life', 'shared/raft', 'shared/replica', 'shared/wire', 'shared/limits.ts'],
    packages: [],
  },
  'shared/open-list': {
    ours: [
      'shared/copies',
      'shared/host',
      'shared/life',
      'shared/list',
      'shared/raft',
      'shared/replica',
      'shared/wire',
      'shared/limits.ts',
    ],
    packages: [],
  },
  'shared/keeper': { ours: ['shared/host', 'shared/life', 'shared/raft', 'shared/wire', 'shared/signaling.ts'], packages: [] },
  'shared/room': { ours: ['shared/copies', 'shared/host', 'shared/replica', 'shared/wire', 'shared/limits.ts'], packages: [] },
  'shared/sim': { ours: ['shared'], packages: [] },
  // The entry points of the package, a node for Node, and rooms for any page.
  library: {
    ours: ['shared', 'server', 'client/tab', 'client/mesh/open.ts', 'client/mesh/introducer.ts', 'client/disk/memory.ts'],
    packages: ['node:'],
  },
  server: {
    ours: ['shared', 'client/mesh/proof.ts'],
    packages: ['node:', 'socket.io', 'selfsigned', 'prom-client', 'ioredis', '@socket.io/redis-adapter', 'rate-limiter-flexible'],
  },
  // A member of the cluster without a page.
  'server/keeper': { ours: ['shared', 'library', 'server', 'client/mesh', 'client/disk/id.ts'], packages: ['node:', 'classic-level'] },
  'client/mesh': { ours: ['shared'], packages: ['simple-peer', 'socket.io-client', '@noble/ciphers'] },
  'client/disk': { ours: ['shared'], packages: ['idb'] },
  // Connects the parts of the client.
  'client/tab': { ours: ['shared', 'client/mesh', 'client/disk'], packages: [] },
  // The page's types say what it needs. The code that provides it uses only these files of the page.
  'client/state': {
    ours: [
      'shared/open-list',
      'shared/list',
      'shared/life',
      'shared/host/ports.ts',
      'shared/host/proposals.ts',
      'shared/host/borrowing.ts',
      'shared/host/status.ts',
      'shared/host/transition.ts',
      'shared/raft/quorum.ts',
      'shared/raft/types.ts',
      'shared/replica/session-name.ts',
      'shared/wire/link.ts',
      'shared/wire/report.ts',
      'shared/wire/wrapped-link.ts',
      'shared/limits.ts',
      'client/tab',
      'client/ui/view.ts',
      'client/ui/browser/storage.ts',
      'client/ui/going-on.ts',
      'client/ui/flags.ts',
      'client/ui/words/called.ts',
    ],
    packages: ['svelte'],
  },
  'client/ui': { ours: [], packages: ['svelte', 'qrcode-generator', 'papaparse', 'fflate', 'read-excel-file'] },
  // The cluster as a moving picture. `main.ts` gives it to the page, which loads it when it is opened.
  'client/lab': { ours: ['shared', 'client/tab', 'client/ui'], packages: ['svelte'] },
  'client/service-worker.ts': { ours: [], packages: [] },
  'client/main.ts': { ours: ['shared', 'client'], packages: ['svelte'] },
}

/** Every other package may be used by only one file, so that it can be replaced there. */
const PACKAGES_OF_MANY_FILES: ReadonlySet<string> = new Set(['svelte', 'node:', '@noble/hashes'])

const CLOCKS = ['Date', 'performance', 'setTimeout', 'setInterval', 'queueMicrotask', 'setImmediate']
const DICE = ['Math', 'Math.random', 'crypto']
const WAYS_AROUND = ['globalThis', 'console', 'eval']
/** `life.host`, and taken from it by name. */
const NODES = ['host', '.host']
const WAITING = ['async', 'await', 'Promise']
/** Functions whose results may differ between browsers, and therefore between replicas. */
const LOCAL_TEXT = [
  'Intl',
  '.localeCompare',
  '.normalize',
  '.toLowerCase',
  '.toUpperCase',
  '.toLocaleString',
  '.toLocaleLowerCase',
  '.toLocaleUpperCase',
]

/** Words that are not allowed in a folder. */
const UNKNOWN_WORDS: readonly { readonly under: string; readonly words: readonly string[]; readonly why: string }[] = [
  { under: 'shared', words: [...CLOCKS, ...DICE, ...WAYS_AROUND], why: 'time, dice and the world come through ports' },
  { under: 'shared/raft', words: WAITING, why: 'the core is synchronous' },
  { under: 'shared/replica', words: [...WAITING, ...LOCAL_TEXT], why: 'replicas must not differ' },
  { under: 'shared/list', words: [...WAITING, ...LOCAL_TEXT], why: 'replicas must not differ' },
  { under: 'client/state', words: NODES, why: 'shared/open-list/for-page.ts tells what the page needs of the nodes' },
  ...['shared', 'server', 'client', 'library'].map((under) => ({ under, words: ['export default'], why: 'exports have names' })),
]

/** For source files. It catches a file that has collected several jobs; never split a file only to meet it. */
const LINES_MAX = 700
/** Files that may be longer, each with the reason. */
const LONGER: Readonly<Record<string, string>> = Object.fromEntries(
  ['ar', 'de', 'en', 'es', 'fr', 'ja'].flatMap((code) =>
    ['ui', 'lab'].map((part) => [`client/${part}/languages/${code}.ts`, 'a dictionary is looked up, not read']),
  ),
)

/** `client/ui` imports nothing of ours, so it has its own view of the first ones. The last two are public names of the package. */
const SHARED_NAMES = 'Caret Item ItemId ListView Millis Obstacle Person TabId Command CommandContext'.split(' ')
const CODE = /\.(ts|mjs|svelte)$/
const HOUSE = ['shared', 'server', 'client', 'library']

/** Describes all violations. Empty if there are none. */
export function findViolations(tree: Tree): readonly string[] {
  const sources = [...tree]
    .filter(([path]) => CODE.test(path) && HOUSE.some((folder) => isUnder(path, folder)))
    .map(([path, text]) => readSource(path, text))
  return [
    ...sources.flatMap(strangers),
    ...sources.flatMap(unknownWords),
    ...sharedPackages(sources),
    ...cycles(sources),
    ...namesakes(tree),
    ...[...tree].flatMap(longFiles),
  ]
}

/** Imports that the table does not allow. */
function strangers({ path, imports }: Source): readonly string[] {
  const name = placeOf(path)
  if (name === null) return [`${path}: has no place in the table of imports`]
  const { ours, packages } = PLACES[name]!
  return imports
    .filter(({ target }) =>
      'package' in target ? !packages.includes(target.package) : ![name, ...ours].some((allowed) => isUnder(target.file, allowed)),
    )
    .map(({ line, target }) => `${path}:${line}: ${name} may not import ${'package' in target ? target.package : target.file}`)
}

/** Packages that more than one file uses. */
function sharedPackages(sources: readonly Source[]): readonly string[] {
  const users = new Map<string, Set<string>>()
  for (const { from, target } of sources.flatMap(({ imports }) => imports)) {
    if (!('package' in target) || PACKAGES_OF_MANY_FILES.has(target.package)) continue
    users.set(target.package, (users.get(target.package) ?? new Set()).add(from))
  }
  return [...users]
    .filter(([, files]) => files.size > 1)
    .map(([name, files]) => `${[...files].join(', ')}: only one file may import ${name}`)
}

/** Files that import each other, one line for each cycle. */
function cycles(sources: readonly Source[]): readonly string[] {
  const edges = new Map(sources.map(({ path, imports }) => [path, imports.flatMap(fileOf)]))
  const done = new Set<string>()
  const found: string[] = []
  const walk = (path: string, way: readonly string[]): void => {
    const at = way.indexOf(path)
    if (at >= 0) found.push(`${[...way.slice(at), path].join(' -> ')}: a cycle of imports`)
    if (at >= 0 || done.has(path)) return
    for (const next of edges.get(path) ?? []) walk(next, [...way, path])
    done.add(path)
  }
  for (const path of edges.keys()) walk(path, [])
  return found
}

const fileOf = ({ target }: Import): readonly string[] => ('file' in target ? [target.file] : [])

function unknownWords({ path, words }: Source): readonly string[] {
  // Declarations describe code of others.
  if (path.endsWith('.d.ts')) return []
  const rules = UNKNOWN_WORDS.filter(({ under }) => isUnder(path, under))
  return words.flatMap(({ word, line }) =>
    rules.filter((rule) => rule.words.includes(word)).map(({ why }) => `${path}:${line()}: ${word} is not a word here: ${why}`),
  )
}

/** Exported types with one name. */
function namesakes(tree: Tree): readonly string[] {
  const first = new Map<string, string>()
  const house = [...tree].filter(([path]) => HOUSE.some((folder) => isUnder(path, folder)))
  return house.flatMap(([path, text]) =>
    [...text.matchAll(/(?<=^export (?:abstract )?(?:interface|type|class) )\w+/gm)].flatMap(([name]) => {
      if (first.has(name) && !SHARED_NAMES.includes(name)) return [`${path}: ${first.get(name)} exports a ${name}, too`]
      first.set(name, path)
      return []
    }),
  )
}

function longFiles([path, text]: readonly [string, string]): readonly string[] {
  // Only the script and markup of a component count. Stylesheets may be long.
  const code = path.endsWith('.svelte') ? text.replace(/<style>[^]*<\/style>\n?/, '') : text
  const lines = code.split('\n').length - (code.endsWith('\n') ? 1 : 0)
  const isSource = CODE.test(path) && !isUnder(path, 'tests')
  return isSource && lines > LINES_MAX && LONGER[path] === undefined ? [`${path}: ${lines} lines, more than ${LINES_MAX}`] : []
}

function placeOf(path: string): string | null {
  const fitting = Object.keys(PLACES).filter((place) => isUnder(path, place))
  return fitting.toSorted((a, b) => b.length - a.length)[0] ?? null
}

const isUnder = (path: string, folder: string): boolean => path === folder || path.startsWith(`${folder}${posix.sep}`)
