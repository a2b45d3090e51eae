import { readFileSync, readdirSync } from 'node:fs'
import { extname, join } from 'node:path'
import { transform, type Targets } from 'lightningcss'
import type { Plugin } from 'vite'
import { OLDEST_BROWSERS } from '../shared/browsers.ts'
import { withBrowserCheck } from './browser-check.ts'

const FOLDER = join(import.meta.dirname, '../examples')

/** Lightning CSS takes a version as one number, with a byte for each part. */
const TARGETS: Targets = Object.fromEntries(
  Object.entries(OLDEST_BROWSERS).map(([browser, version]) => {
    const [major = 0, minor = 0] = version.split('.').map(Number)
    return [browser, (major << 16) | (minor << 8)]
  }),
)

/**
 * A Vite plugin that emits the examples that the server delivers. They are not bundled, so that their source can be
 * read in the browser. A folder among them is a project with a build of its own.
 */
export function examples(): Plugin {
  return {
    name: 'examples',
    apply: 'build',
    generateBundle() {
      for (const entry of readdirSync(FOLDER, { withFileTypes: true })) {
        if (!entry.isFile()) continue
        const source = forOldestBrowsers(entry.name, readFileSync(join(FOLDER, entry.name)))
        this.emitFile({ type: 'asset', fileName: `examples/${entry.name}`, source })
      }
    },
  }
}

function forOldestBrowsers(filename: string, code: Buffer): string | Uint8Array {
  if (extname(filename) === '.css') return transform({ filename, code, targets: TARGETS }).code
  return extname(filename) === '.html' ? withBrowserCheck(code.toString()) : code
}
