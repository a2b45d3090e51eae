/** Finds patches that no longer fit their file. They would inject nothing, and the stored results would be wrong. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseSync } from 'vite'
import type { Mutant } from './mutant.ts'
import { patched } from './inject.ts'

const ROOT = join(import.meta.dirname, '../..')
const texts = new Map<string, string>()

function textOf(file: string): string {
  const text = texts.get(file) ?? readFileSync(join(ROOT, file), 'utf8')
  texts.set(file, text)
  return text
}

/** What is wrong with the patches of a mutant. Each must fit its file exactly once, change it, and leave valid code. */
export function stalePatches({ patches }: Pick<Mutant, 'patches'>): readonly string[] {
  const files = [...new Set(patches.map(({ file }) => file))]
  return files.flatMap((file) => {
    try {
      const text = patched(
        textOf(file),
        patches.filter((patch) => patch.file === file),
      )
      return text === textOf(file)
        ? [`${file} stays as it is`]
        : parseSync(file, text).errors.map(({ message }) => `${file}: ${message}`)
    } catch (error) {
      return [String(error)]
    }
  })
}
