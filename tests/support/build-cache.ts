/** Build outputs that test files share, stored in node_modules/.cache under a hash of their sources. */
import { createHash } from 'node:crypto'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
} from 'node:fs'
import { join } from 'node:path'

const ROOT = join(import.meta.dirname, '../..')
/** Inside node_modules, so that a bundle finds the installed packages. */
const CACHE = join(ROOT, 'node_modules/.cache/flotilla-tests')
const UNUSED_MS = 24 * 60 * 60_000

/**
 * Returns a folder that `build` has filled from the current `sources`, which are paths in this checkout. Concurrent
 * workers may each build, but none sees a partial output, because a folder gets its final name only when it is
 * complete.
 */
export async function cachedBuild(
  name: string,
  sources: readonly string[],
  build: (folder: string) => Promise<unknown>,
): Promise<string> {
  const hash = hashOf(sources)
  const folder = join(CACHE, `${name}-${hash}`)
  if (existsSync(folder)) {
    utimesSync(folder, new Date(), new Date())
    return folder
  }
  mkdirSync(CACHE, { recursive: true })
  removeUnused()
  const draft = mkdtempSync(join(CACHE, 'draft-'))
  await build(draft)
  // If a source changed during the build, the output does not belong to the hash.
  if (hashOf(sources) !== hash) return draft
  try {
    renameSync(draft, folder)
  } catch (error) {
    if (!existsSync(folder)) throw error
    // Another worker finished first.
    rmSync(draft, { recursive: true })
  }
  return folder
}

function removeUnused(): void {
  for (const name of readdirSync(CACHE)) {
    const stats = statSync(join(CACHE, name), { throwIfNoEntry: false })
    if (stats !== undefined && Date.now() - stats.mtimeMs > UNUSED_MS) {
      rmSync(join(CACHE, name), { recursive: true, force: true })
    }
  }
}

function hashOf(sources: readonly string[]): string {
  const hash = createHash('sha256')
  for (const file of sources.flatMap(filesUnder)) {
    const content = readFileSync(join(ROOT, file))
    hash.update(`${file}\0${content.length}\0`).update(content)
  }
  return hash.digest('hex').slice(0, 32)
}

function filesUnder(path: string): readonly string[] {
  if (!statSync(join(ROOT, path)).isDirectory()) return [path]
  const names = readdirSync(join(ROOT, path)).filter((name) => name !== 'node_modules')
  return names.toSorted().flatMap((name) => filesUnder(`${path}/${name}`))
}
