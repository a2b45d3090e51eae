/**
 * Finds patches that no longer fit their file. They would inject nothing, or a ReferenceError instead of their bug, and
 * the stored results would be wrong.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseSync } from 'vite'
import type { Mutant, Patch } from './mutant.ts'
import { patched } from './inject.ts'
import { missingImports, scopeErrors } from './unknown-names.ts'

const ROOT = join(import.meta.dirname, '../..')

/**
 * Returns one line for each problem, which begins with the mutant's name. A patch must fit its file exactly once,
 * change it, and leave valid code without an unknown variable or import. Properties are not checked.
 */
export function stalePatches(mutants: readonly Pick<Mutant, 'name' | 'patches'>[]): readonly string[] {
  const problems: string[] = []
  const originals = new Map<string, string>()
  const sources: { readonly name: string; readonly file: string; readonly text: string }[] = []
  for (const { name, patches } of mutants) {
    for (const file of new Set(patches.map((patch) => patch.file))) {
      try {
        const original = originals.get(file) ?? readFileSync(join(ROOT, file), 'utf8')
        originals.set(file, original)
        sources.push({ name, file, text: patchedSource(file, original, patches) })
      } catch (error) {
        problems.push(`${name}: ${(error as Error).message}`)
      }
    }
  }

  const errors = scopeErrors([...originals.values(), ...sources.map(({ text }) => text)])
  for (const { name, file, text } of sources) {
    const original = originals.get(file)!
    // The original's unbound names are globals of its platform.
    const added = errors.get(text)!.filter((error) => !errors.get(original)!.includes(error))
    const messages = new Set([...added, ...missingImports(join(ROOT, file), text)])
    problems.push(...[...messages].map((message) => `${name}: ${file}: ${message}`))
  }
  return problems
}

/** Throws unless the patches for `file` change it and leave valid syntax. */
function patchedSource(file: string, original: string, patches: readonly Patch[]): string {
  const text = patched(
    original,
    patches.filter((patch) => patch.file === file),
  )
  if (text === original) throw new Error(`${file} stays as it is`)
  const [error] = parseSync(file, text).errors
  if (error !== undefined) throw new Error(`${file}: ${error.message}`)
  return text
}
