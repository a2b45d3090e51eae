/**
 * Finds the property names that a minifier may rename. Data fields never qualify: they may be stored or sent, and another build would then
 * not find them. Functions and class members can be neither.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { parseAst } from 'vite'
import { propertyName, stringOf, walk, type Node } from './syntax.ts'

/** The members of JavaScript's and the browser's own objects, according to TypeScript's declarations. */
function platformNames(): readonly string[] {
  const folder = dirname(createRequire(import.meta.url).resolve('typescript'))
  const files = readdirSync(folder).filter((file) => /^lib\..*d\.ts$/.test(file))
  const member = /(?<=^ *(?:readonly |get |set )?)\w+(?=[?(<:])/gm
  return files.flatMap((file) => readFileSync(join(folder, file), 'utf8').match(member) ?? [])
}

/**
 * The names that `code` defines only as class members or as functions, and never has as a string. Names of the platform and the words in
 * `reserved` are left out.
 */
export function internalNames(code: string, reserved: readonly string[]): readonly string[] {
  const internal = new Set<string>()
  const kept = new Set([...reserved, ...platformNames()])
  const define = (node: Node, isInternal: boolean): void => {
    const name = propertyName(node)
    if (name !== undefined) (isInternal ? internal : kept).add(name)
  }
  walk(parseAst(code), (node) => {
    kept.add(stringOf(node) ?? '')
    if (node.type === 'MethodDefinition' || node.type === 'PropertyDefinition') define(node, true)
    const target = node.type === 'AssignmentExpression' ? (node['left'] as Node) : undefined
    if ((target?.['object'] as Node | undefined)?.type === 'ThisExpression') define(target!, true)
    // By convention, libraries give their private members a leading underscore.
    if (/^_[a-z]/.test(propertyName(node) ?? '')) define(node, true)
    if (node.type === 'ObjectExpression')
      for (const one of node['properties'] as readonly Node[]) define(one, /Function/.test((one['value'] as Node | undefined)?.type ?? ''))
    return true
  })
  return [...internal].filter((name) => !kept.has(name))
}
