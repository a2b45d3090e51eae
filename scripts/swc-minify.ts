import { minifySync } from '@swc/wasm'
import type { Plugin } from 'vite'
import { ON_DEMAND } from './service-worker.ts'

/**
 * A Vite plugin that runs SWC's minifier before Vite's own. It inlines functions that have one caller, which makes the
 * gzipped scripts 1 to 2 % smaller. The native build of SWC would be faster, but unpacks itself into a cache folder.
 */
export const swcMinify = (): Plugin => ({
  name: 'swc-minify',
  apply: 'build',
  renderChunk(code, { fileName }, { sourcemap }) {
    if (ON_DEMAND.test(fileName)) return null
    // Inlining enables more inlining. Passes beyond the fourth save only a few bytes.
    return minifySync(code, { module: true, ecma: 2022, compress: { passes: 4 }, sourceMap: sourcemap !== false })
  },
})
