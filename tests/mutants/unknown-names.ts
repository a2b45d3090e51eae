/** Finds unknown variables and imports without a type check, which would take minutes for all mutants. */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { parseSync } from 'vite'

const OXLINT = join(import.meta.dirname, '../../node_modules/oxlint/bin/oxlint')
/** Only the language's own globals are known. A browser's, such as `name` and `event`, would hide renamed variables. */
const CONFIG = { plugins: [], categories: { correctness: 'off' }, rules: { 'no-undef': ['error', { typeof: true }] } }

interface LintReport {
  readonly number_of_files: number
  readonly diagnostics: readonly { readonly filename: string; readonly message: string }[]
}

/**
 * Maps each TypeScript text to its errors of scope, such as an unbound variable or an undeclared private field. One
 * run of oxlint analyses all texts.
 */
export function scopeErrors(texts: readonly string[]): ReadonlyMap<string, readonly string[]> {
  if (texts.length === 0) return new Map()
  const folder = mkdtempSync(join(tmpdir(), 'flotilla-mutants-'))
  try {
    writeFileSync(join(folder, '.oxlintrc.json'), JSON.stringify(CONFIG))
    for (const [at, text] of texts.entries()) writeFileSync(join(folder, `${at}.ts`), text)
    const options = { cwd: folder, encoding: 'utf8', maxBuffer: Infinity } as const
    const { stdout, stderr } = spawnSync(process.execPath, [OXLINT, '--format=json'], options)
    const report = stdout.startsWith('{') ? (JSON.parse(stdout) as LintReport) : null
    if (report?.number_of_files !== texts.length) throw new Error(`oxlint did not read every file: ${stdout}${stderr}`)
    const errorsOf = (file: string): readonly string[] =>
      report.diagnostics.filter(({ filename }) => basename(filename) === file).map(({ message }) => message)
    return new Map(texts.map((text, at) => [text, errorsOf(`${at}.ts`)]))
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** Describes each value that `text`, as the file at `path`, imports by name from a module that does not export it. */
export function missingImports(path: string, text: string): readonly string[] {
  return parseSync(path, text).module.staticImports.flatMap(({ moduleRequest: { value: specifier }, entries }) =>
    entries
      .flatMap(({ isType, importName }) => (isType ? [] : (importName.name ?? [])))
      .filter((name) => !exportsOf(specifier, path).includes(name))
      .map((name) => `'${name}' is not exported by ${specifier}.`),
  )
}

const exportsByPath = new Map<string, readonly string[]>()

function exportsOf(specifier: string, importer: string): readonly string[] {
  if (!specifier.startsWith('.')) return Object.keys(createRequire(importer)(specifier) as object)
  const path = join(dirname(importer), specifier)
  const names = exportsByPath.get(path) ?? (existsSync(path) ? readExports(path) : [])
  exportsByPath.set(path, names)
  return names
}

function readExports(path: string): readonly string[] {
  return parseSync(path, readFileSync(path, 'utf8'))
    .module.staticExports.flatMap(({ entries }) => entries)
    .filter(({ isType }) => !isType)
    .flatMap(({ exportName, moduleRequest }) => {
      // Only `export *` has a module and no name.
      return exportName.name ?? (moduleRequest === null ? [] : exportsOf(moduleRequest.value, path))
    })
}
