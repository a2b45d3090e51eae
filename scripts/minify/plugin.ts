import { readFileSync } from 'node:fs'
import { minify, type TerserMangleOptions } from '@swc/core'
import type { Plugin } from 'vite'
import { LIMITS, TIMES } from '../../shared/limits.ts'
import { internalNames } from './internal-names.ts'
import { withoutUnusedMethods } from './unused-methods.ts'

interface MinifyOptions {
  /** The files that declare what the bundle shares with other code. No word in them is renamed. */
  readonly interfaces: readonly string[]
  /** Methods of libraries that serve only options which are never set. */
  readonly emptied: readonly string[]
}

/** Only simple functions are inlined. Inlining the others gains nothing, and would allocate closures in hot loops. */
const COMPRESS = { passes: 3, inline: 1, reduce_funcs: false, keep_fargs: false, unsafe_methods: true } as const

/** Minifiers do not know that these tables never change. */
const TABLES: Readonly<Record<'LIMITS' | 'TIMES', Readonly<Record<string, number>>>> = { LIMITS, TIMES }

function withConstantsInlined(source: string): string {
  return source.replaceAll(/\b(LIMITS|TIMES)\.(\w+)/g, (access, table: keyof typeof TABLES, key: string) =>
    String(TABLES[table][key] ?? access),
  )
}

/**
 * A Vite plugin for a bundle of one chunk. After Vite's own minifier, it removes unused methods, shortens the names of the others, and
 * compresses with SWC.
 */
export function minifyBundle({ interfaces, emptied }: MinifyOptions): Plugin {
  return {
    name: 'minify-bundle',
    apply: 'build',
    transform: (source, id) => (id.includes('node_modules') ? null : withConstantsInlined(source)),
    async generateBundle(_, bundle) {
      const reserved = interfaces.flatMap((file) => readFileSync(file, 'utf8').match(/\w+/g) ?? [])
      for (const chunk of Object.values(bundle)) {
        if (chunk.type !== 'chunk') continue
        const code = withoutUnusedMethods(chunk.code, emptied)
        const props = { regex: `^(${internalNames(code, reserved).join('|')})$` }
        chunk.code = await compress(code, { props })
      }
    },
  }
}

/** A Vite plugin for the page's chunks. It only compresses with SWC, because a method of one chunk may be called from any other. */
export function minifyChunks(): Plugin {
  return {
    name: 'minify-chunks',
    apply: 'build',
    generateBundle: {
      order: 'post',
      async handler(_, bundle) {
        for (const chunk of Object.values(bundle)) if (chunk.type === 'chunk') chunk.code = await compress(chunk.code, {})
      },
    },
  }
}

async function compress(code: string, mangle: TerserMangleOptions): Promise<string> {
  return (await minify(code, { module: true, ecma: 2022, compress: COMPRESS, mangle })).code
}
