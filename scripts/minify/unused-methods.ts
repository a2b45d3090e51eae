/** Tree shaking for class methods, which bundlers leave alone. Only valid for a bundle that hands no class instance to other code. */
import { parseAst } from 'vite'
import { propertyName, stringOf, walk, type Node } from './syntax.ts'

/** The methods that the language or the browser calls by itself. */
const IMPLICIT = [
  ['constructor', 'toString', 'valueOf', 'toJSON', 'then', 'next', 'return', 'throw', 'handleEvent'],
  Object.getOwnPropertyNames(Reflect),
].flat()

/**
 * `code` without the class methods and accessors that cannot be reached. A method is reachable if reachable code has its name as a property
 * or as a string, so a name that is built at run time (`this['on' + event]`) is not seen. The methods in `emptied` lose their bodies.
 */
export function withoutUnusedMethods(code: string, emptied: readonly string[] = []): string {
  const used = new Set(IMPLICIT)
  const unreached = new Map<string, readonly Node[]>()
  const visit = (node: Node): boolean => {
    const name = propertyName(node) ?? stringOf(node)
    if (name === undefined) return true
    if (node.type === 'MethodDefinition') {
      if (!used.has(name)) unreached.set(name, [...(unreached.get(name) ?? []), node])
      return used.has(name)
    }
    if (emptied.includes(name)) return true
    used.add(name)
    const methods = unreached.get(name)
    unreached.delete(name)
    walk(methods, visit)
    return true
  }
  walk(parseAst(code), visit)
  const missing = emptied.filter((name) => !unreached.has(name))
  if (missing.length > 0) throw new Error(`The bundle has no method ${missing.join(', ')}`)
  return [...unreached]
    .flatMap(([name, methods]) => methods.map(({ start, end }) => ({ start, end, text: emptied.includes(name) ? `${name}(){}` : ';' })))
    .toSorted((a, b) => b.start - a.start)
    .reduce((rest, { start, end, text }) => rest.slice(0, start) + text + rest.slice(end), code)
}
