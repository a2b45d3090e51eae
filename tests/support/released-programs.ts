/**
 * The server and the room library of a release. The server is its `server/main.ts`, bundled by esbuild with all
 * packages left external, and `room.js` is from its `dist`. So are `four.html` and the files that it loads, since eb13f229.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fixtureOf, type Build } from './released.ts'

/** The builds whose programs are stored. */
type BuildWithPrograms = Exclude<Build, 'd1d1027' | 'd7a43f6' | 'c2ae9ae'>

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
export function unpackReleasedPrograms(build: BuildWithPrograms = '17beb1e'): ReleasedPrograms {
  const cache = join(import.meta.dirname, '../../node_modules/.cache')
  mkdirSync(cache, { recursive: true })
  const folder = mkdtempSync(join(cache, 'released-'))
  const files = fixtureOf('programs', build) as Readonly<Record<string, string>>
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
