/**
 * The server and the room library of a release. The server is its `server/main.ts`, bundled by esbuild with all
 * packages left external, and `room.js` is from its `dist`. So are `four.html` and the files that it loads, since eb13f229.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { gunzipSync } from 'node:zlib'

const FILES = {
  '17beb1e': 'released-programs-5',
  '5f98917a': 'released-programs-6',
  '569c7f13': 'released-programs-7',
  eb13f229: 'released-programs-8',
} as const

export interface ReleasedPrograms {
  /** The path of the server's entry point, for `node`. */
  readonly server: string
  /** The path of `room.js`. */
  readonly roomLibrary: string
  /** The folder of the example's files. */
  readonly examples: string
  remove(): void
}

/**
 * Unpacks the programs inside `node_modules`, where the server finds its packages. Only 17beb1e still needs
 * `@scure/base`.
 */
export function unpackReleasedPrograms(build: keyof typeof FILES = '17beb1e'): ReleasedPrograms {
  const cache = join(import.meta.dirname, '../../node_modules/.cache')
  mkdirSync(cache, { recursive: true })
  const folder = mkdtempSync(join(cache, 'released-'))
  const packed = gunzipSync(readFileSync(join(import.meta.dirname, `${FILES[build]}.json.gz`)))
  const files = JSON.parse(packed.toString()) as Readonly<Record<string, string>>
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  return {
    server: join(folder, 'main.mjs'),
    roomLibrary: join(folder, 'room.js'),
    examples: join(folder, 'examples'),
    remove: () => rmSync(folder, { recursive: true }),
  }
}
