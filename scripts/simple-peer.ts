import { readdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Plugin } from 'vite'

/**
 * Has one file for each package that simple-peer requires, under that package's name. `require` returns a file's export
 * named `module.exports` if it has one, as in Node.
 */
const STAND_INS = fileURLToPath(new URL('./simple-peer/', import.meta.url))
const MAIN_FILE = /simple-peer.index\.js$/

/**
 * A Vite plugin that resolves simple-peer's dependencies to small stand-ins, which saves 25 kB of Node's streams and
 * buffers. They suffice because frames are read without its stream (`client/network/webrtc-channel.ts`).
 */
export function simplePeer(): Plugin {
  const files = new Map(readdirSync(STAND_INS).map((file) => [basename(file, '.ts'), join(STAND_INS, file)]))
  const resolver: Pick<Plugin, 'name' | 'resolveId'> = {
    name: 'simple-peer',
    resolveId: {
      order: 'pre',
      handler: (source, importer) => (MAIN_FILE.test(importer ?? '') ? files.get(source) : null),
    },
  }
  // The development server bundles packages by itself.
  return { ...resolver, config: () => ({ optimizeDeps: { rolldownOptions: { plugins: [resolver] } } }) }
}
