/**
 * Installs the package from `npm pack` in an empty folder, with its declared dependencies and nothing else of this
 * checkout.
 */
import { execFile } from 'node:child_process'
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { cachedBuild } from '../support/build-cache.ts'

export const ROOT = join(import.meta.dirname, '../..')
export const run = promisify(execFile)
export const shell = process.platform === 'win32'

/** Packing builds the library in this checkout, so `flock` serializes tests that run in parallel. */
const PACK =
  process.platform === 'linux' ? (['flock', 'package.json', 'npm', 'pack'] as const) : (['npm', 'pack'] as const)

const FOLDERS = ['client', 'docs', 'examples', 'library', 'scripts', 'server', 'shared']
const SOURCES = [...FOLDERS, ...readdirSync(ROOT).filter((name) => /^LICENSE|\.(?:json|md|ts)$/.test(name))]

/** The path of the file from `npm pack`. Test files share it until a source changes. */
export async function packedTarball(): Promise<string> {
  const pack = (folder: string) => run(PACK[0], [...PACK.slice(1), '--pack-destination', folder], { cwd: ROOT, shell })
  const folder = await cachedBuild('package', SOURCES, pack)
  return join(folder, readdirSync(folder)[0]!)
}

export class Packed {
  readonly folder = mkdtempSync(join(tmpdir(), 'flotilla-package-'))
  readonly modules = join(this.folder, 'node_modules')
  readonly installed = join(this.modules, 'flotilla')
  readonly file = join(this.folder, 'flotilla.tgz')

  /**
   * Unpacks the tarball like npm, but symlinks its dependencies and the packages in `others` from this checkout instead
   * of downloading them.
   */
  async install(...others: readonly string[]): Promise<void> {
    copyFileSync(await packedTarball(), this.file)
    mkdirSync(this.installed, { recursive: true })
    await run('tar', ['-xzf', this.file, '-C', this.installed, '--strip-components=1'])
    const { dependencies } = this.#manifest('flotilla')
    for (const name of new Set([...Object.keys(dependencies), ...others])) {
      // The checkout's own `typescript` is held back, and an app installs the latest.
      this.#link(join(ROOT, 'node_modules', name === 'typescript' ? '@typescript/native' : name), name)
    }
    for (const name of ['flotilla', ...others]) {
      const { bin = {} } = this.#manifest(name)
      for (const [command, file] of Object.entries(bin)) this.#link(join(this.modules, name, file), `.bin/${command}`)
    }
  }

  remove(): void {
    rmSync(this.folder, { recursive: true })
  }

  #manifest(name: string): { readonly dependencies: object; readonly bin?: Record<string, string> } {
    return JSON.parse(readFileSync(join(this.modules, name, 'package.json'), 'utf8'))
  }

  #link(from: string, name: string): void {
    const to = join(this.modules, name)
    mkdirSync(dirname(to), { recursive: true })
    symlinkSync(from, to)
  }
}
