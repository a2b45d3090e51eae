/** Injects mutants while code is loaded. A patch that does not fit its file throws. */
import { join } from 'node:path'
import { build, parseSync } from 'vite'
import type { Plugin } from 'vite'
import type * as BareSimulator from '../sim/core/run.ts'
import type * as Simulator from '../sim/harness/run.ts'
import { MUTANTS } from './list.ts'
import type { Mutant, Patch } from './mutant.ts'

const ROOT = join(import.meta.dirname, '../..')

export function mutantNamed(name: string): Mutant {
  const found = MUTANTS.find((mutant) => mutant.name === name)
  if (found === undefined) throw new Error(`no mutant is called "${name}"`)
  return found
}

/** The text of a file with these patches applied in order. */
export function patched(text: string, patches: readonly Patch[]): string {
  return patches.reduce((so, patch) => {
    const { from, to } = placeOf(patch, so)
    return so.slice(0, from) + patch.replace + so.slice(to)
  }, text)
}

/** Throws unless the patch fits exactly once. */
function placeOf({ file, find, within }: Patch, text: string): { readonly from: number; readonly to: number } {
  const ranges = within === undefined ? [{ from: 0, to: text.length }] : functionsIn(file, text).get(within)
  const words = find
    .trim()
    .split(/\s+/)
    .map((part) => part.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`))
  const places = (ranges ?? []).flatMap(({ from, to }) =>
    [...text.slice(from, to).matchAll(new RegExp(words.join(String.raw`\s+`), 'g'))].map(({ index, 0: found }) => ({
      from: from + index,
      to: from + index + found.length,
    })),
  )
  const where = within === undefined ? file : `${within} in ${file}`
  if (places.length !== 1) throw new Error(`"${find}" fits ${where} ${places.length} times`)
  return places[0]!
}

interface Range {
  readonly from: number
  readonly to: number
}

const HEADS = new Set(['FunctionDeclaration', 'MethodDefinition', 'VariableDeclarator'])

/** The ranges of functions, methods and constants by name; private ones with their #. */
function functionsIn(file: string, text: string): ReadonlyMap<string, readonly Range[]> {
  const ranges = new Map<string, readonly Range[]>()
  const visit = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return
    const { type, id, key, start, end } = value as {
      type?: string
      id?: Named
      key?: Named
      start: number
      end: number
    }
    const named = id ?? key
    if (type !== undefined && HEADS.has(type) && named?.name !== undefined) {
      const name = named.type === 'PrivateIdentifier' ? `#${named.name}` : named.name
      ranges.set(name, [...(ranges.get(name) ?? []), { from: start, to: end }])
    }
    for (const part of Object.values(value)) visit(part)
  }
  visit(parseSync(file, text).program)
  return ranges
}

interface Named {
  readonly type: string
  readonly name?: string
}

/** A Vite plugin that applies the patches that `patches` currently returns. */
export function injectionPlugin(patches: () => readonly Patch[]): Plugin {
  return {
    name: 'plant',
    enforce: 'pre',
    transform: (text, id) => {
      const here = patches().filter(({ file }) => join(ROOT, file) === id)
      return here.length === 0 ? null : patched(text, here)
    },
  }
}

/** Builds the full-stack simulator with this mutant. */
export function inject(mutant: Mutant | null): Promise<typeof Simulator> {
  return buildWithMutant<typeof Simulator>('tests/sim/harness/run.ts', mutant?.patches ?? [])
}

/** Builds the core-only simulator with this mutant. */
export function injectIntoCore(mutant: Mutant | null): Promise<typeof BareSimulator> {
  return buildWithMutant<typeof BareSimulator>('tests/sim/core/run.ts', mutant?.patches ?? [])
}

/** Bundles `entry` and its imports with these patches, and returns its exports. */
export async function buildWithMutant<Exports>(entry: string, patches: readonly Patch[] = []): Promise<Exports> {
  const built = await build({
    root: ROOT,
    configFile: false,
    logLevel: 'error',
    ssr: { noExternal: true },
    build: { write: false, minify: false, target: 'node26', ssr: join(ROOT, entry) },
    plugins: [injectionPlugin(() => patches)],
  })
  const [output] = [built].flat()
  if (output === undefined || !('output' in output)) throw new Error('nothing was built')
  const [chunk] = output.output
  return (await import(`data:text/javascript;base64,${Buffer.from(chunk.code).toString('base64')}`)) as Exports
}
