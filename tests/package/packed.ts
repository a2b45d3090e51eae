/** Installs the package from `npm pack` in an empty folder, with its declared dependencies and nothing else of this checkout. */
import { execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'

export const ROOT = join(import.meta.dirname, '../..')
export const run = promisify(execFile)
export const shell = process.platform === 'win32'

/** Packing builds the library in this checkout, so `flock` serializes tests that run in parallel. */
const PACK = process.platform === 'linux' ? (['flock', 'package.json', 'npm', 'pack'] as const) : (['npm', 'pack'] as const)

export class Packed {
  readonly folder = mkdtempSync(join(tmpdir(), 'flotilla-package-'))
  readonly modules = join(this.folder, 'node_modules')
  readonly installed = join(this.modules, 'flotilla')

  /**
   * Unpacks the tarball like npm, but symlinks its dependencies and the packages in `others` from this checkout instead of downloading
   * them.
   */
  async install(...others: readonly string[]): Promise<void> {
    await run(PACK[0], [...PACK.slice(1), '--pack-destination', this.folder], { cwd: ROOT, shell })
    mkdirSync(this.installed, { recursive: true })
    await run('tar', ['-xzf', this.file, '-C', this.installed, '--strip-components=1'])
    const { dependencies } = this.#manifest('flotilla')
    for (const name of new Set([...Object.keys(dependencies), ...others])) this.#link(join(ROOT, 'node_modules', name), name)
    for (const name of ['flotilla', ...others]) {
      const { bin = {} } = this.#manifest(name)
      for (const [command, file] of Object.entries(bin)) this.#link(join(this.modules, name, file), `.bin/${command}`)
    }
  }

  get file(): string {
    return join(
      this.folder,
      readdirSync(this.folder).find((name) => name.endsWith('.tgz'))!,
    )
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
