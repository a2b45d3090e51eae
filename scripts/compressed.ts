import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { brotliCompress } from 'node:zlib'
import type { Plugin } from 'vite'
import { ON_DEMAND } from './service-worker.ts'

const TEXT = /^(?:assets\/.*\.(?:js|css)|room\.js)$/

/**
 * A Vite plugin that writes a Brotli copy beside each large file, because compressing at server start would take too
 * long. The encoding detector is left out: its data is compressed already, so the server's gzip does nearly as well.
 */
export function compressed(): Plugin {
  return {
    name: 'compressed',
    apply: 'build',
    async writeBundle({ dir }, bundle) {
      await Promise.all(
        Object.keys(bundle)
          .filter((file) => TEXT.test(file) && !ON_DEMAND.test(file))
          .map(async (file) => {
            const path = join(dir!, file)
            await writeFile(`${path}.br`, await promisify(brotliCompress)(await readFile(path)))
          }),
      )
    },
  }
}
