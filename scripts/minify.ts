import { minify } from '@swc/core'
import type { Plugin } from 'vite'

/**
 * A Vite plugin that minifies each chunk with SWC after Vite's own minifier, which saves about 2% after compression. Functions are not
 * inlined: that gains no bytes, and would allocate closures in hot loops.
 */
export function swcMinify(): Plugin {
  return {
    name: 'swc-minify',
    apply: 'build',
    async generateBundle(_, bundle) {
      for (const chunk of Object.values(bundle)) {
        if (chunk.type !== 'chunk') continue
        const compress = { passes: 2, inline: 0, reduce_funcs: false, keep_fargs: false } as const
        chunk.code = (await minify(chunk.code, { module: true, ecma: 2022, compress, mangle: true })).code
      }
    },
  }
}
