/**
 * The server and the room library of a release. The server is its `server/main.ts`, bundled by esbuild with all
 * packages left external, and `room.js` is from its `dist`. So are `four.html` and the files that it loads, since 0.6.0.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fixtureOf } from './released.ts'
import type { Version } from './releases.ts'

export interface ReleasedPrograms {
  /** The path of the server's entry point, for `node`. */
  readonly server: string
  /** The path of `room.js`. */
  readonly roomLibrary: string
  /** The folder of the example's files. */
  readonly examples: string
  remove(): void
}

/** Unpacks the programs inside `node_modules`, where the server finds its packages. */
export function unpackReleasedPrograms(version: Version): ReleasedPrograms {
  const cache = join(import.meta.dirname, '../../node_modules/.cache')
  mkdirSync(cache, { recursive: true })
  const folder = mkdtempSync(join(cache, 'released-'))
  const files = fixtureOf('programs', version) as Readonly<Record<string, string>>
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    // Servers up to 1.2.0 import this package by its former name.
    writeFileSync(join(folder, name), text.replaceAll('"prom-client"', '"@prometheus-io/client"'))
  }
  return {
    server: join(folder, 'main.mjs'),
    roomLibrary: join(folder, 'room.js'),
    examples: join(folder, 'examples'),
    remove: () => rmSync(folder, { recursive: true }),
  }
}

/** For a test file that uses several releases. Each is unpacked at its first use. */
export class ReleasedProgramCache {
  readonly #unpacked = new Map<Version, ReleasedPrograms>()

  of(version: Version): ReleasedPrograms {
    if (!this.#unpacked.has(version)) this.#unpacked.set(version, unpackReleasedPrograms(version))
    return this.#unpacked.get(version)!
  }

  remove(): void {
    for (const programs of this.#unpacked.values()) programs.remove()
  }
}
