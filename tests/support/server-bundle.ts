/** The server's programs as plain JavaScript, which start faster than their many TypeScript modules. */
import { join } from 'node:path'
import { cachedBuild } from './build-cache.ts'

const ROOT = join(import.meta.dirname, '../..')
const PROGRAMS = ['main', 'keeper/commands', 'list/main', 'list/keep'] as const
const SOURCES = [
  'server',
  'shared',
  'client',
  'library',
  'tsconfig.base.json',
  'package-lock.json',
  'tests/support/server-bundle.ts',
]

let bundle: Promise<string> | undefined

/**
 * The path of the bundled `<program>.ts` of `server` or `library`. The bundled server does not find the built page unless DIST is set.
 */
export async function bundledProgram(program: (typeof PROGRAMS)[number]): Promise<string> {
  bundle ??= cachedBuild('server', SOURCES, buildInto)
  return join(await bundle, `${program}.mjs`)
}

async function buildInto(outDir: string): Promise<void> {
  // Imported lazily: Vite loads slowly, and the bundle is usually cached.
  const { build } = await import('vite')
  const sourceOf = (program: string): string =>
    join(ROOT, program.startsWith('list/') ? 'library' : 'server', `${program}.ts`)
  const input = Object.fromEntries(PROGRAMS.map((program) => [program, sourceOf(program)]))
  const output = { entryFileNames: '[name].mjs', chunkFileNames: '[name]-[hash].mjs' }
  await build({
    root: ROOT,
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    ssr: { external: true },
    build: { ssr: true, outDir, minify: false, target: 'node26', rolldownOptions: { input, output } },
  })
}
