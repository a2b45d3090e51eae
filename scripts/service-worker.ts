import { createHash } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { transformWithOxc, type Plugin } from 'vite'

/**
 * A Vite plugin that emits the service worker with the list of the build's files. Its file name must be the same in
 * every build.
 */
export function serviceWorker(): Plugin {
  return {
    name: 'service-worker',
    apply: 'build',
    async generateBundle(_, bundle) {
      const files = Object.keys(bundle).filter((file) => file.startsWith('assets/') && !file.endsWith('.map'))
      const build = createHash('sha256').update(files.join()).digest('hex').slice(0, 12)
      const source = await readFile(new URL('../client/service-worker.ts', import.meta.url), 'utf8')
      const define = { FILES: JSON.stringify(files), BUILD: JSON.stringify(build) }
      const { code } = await transformWithOxc(source, 'service-worker.ts', { define })
      this.emitFile({ type: 'asset', fileName: 'service-worker.js', source: code })
    },
  }
}
