import { createHash } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { transformWithOxc, type Plugin } from 'vite'
import { browserTargets } from '../shared/browsers.ts'

/** The encoding detector. It is larger than the rest of the page and few users need it, so it is not precached. */
export const ON_DEMAND = /^assets\/jschardet/

/**
 * A Vite plugin that emits the service worker with the list of the build's files, and the push worker. Their file names
 * must be the same in every build.
 */
export function serviceWorker(): Plugin {
  return {
    name: 'service-worker',
    apply: 'build',
    async generateBundle(_, bundle) {
      const files = Object.keys(bundle).filter((file) => file.startsWith('assets/') && !file.endsWith('.map'))
      const build = createHash('sha256').update(files.join()).digest('hex').slice(0, 12)
      const define = {
        FILES: JSON.stringify(files.filter((file) => !ON_DEMAND.test(file))),
        ON_DEMAND_FILES: JSON.stringify(files.filter((file) => ON_DEMAND.test(file))),
        BUILD: JSON.stringify(build),
      }
      for (const name of ['service-worker', 'push-worker']) {
        const source = await readFile(new URL(`../client/${name}.ts`, import.meta.url), 'utf8')
        const { code } = await transformWithOxc(source, `${name}.ts`, { define, target: browserTargets })
        this.emitFile({ type: 'asset', fileName: `${name}.js`, source: code })
      }
    },
  }
}
