/** Helpers for an ESTree syntax tree. */
export interface Node {
  readonly type: string
  readonly start: number
  readonly end: number
  readonly [field: string]: unknown
}

/** Visits each node before its children, which are skipped if `visit` returns false. */
export function walk(value: unknown, visit: (node: Node) => boolean): void {
  if (typeof value !== 'object' || value === null) return
  if ('type' in value && !visit(value as Node)) return
  for (const child of Object.values(value)) walk(child, visit)
}

/** The name in `a.name`, `{ name: 1 }` or `class { name() {} }`. Undefined for a computed or quoted name, and for other nodes. */
export function propertyName(node: Node): string | undefined {
  const key = (node['key'] ?? node['property']) as Node | undefined
  if (key === undefined || node['computed'] === true) return undefined
  return key.type === 'Identifier' ? (key['name'] as string) : undefined
}

/** The text of a string literal, or of a piece of a template. */
export function stringOf(node: Node): string | undefined {
  const value = node.type === 'TemplateElement' ? (node['value'] as Node)['cooked'] : node.type === 'Literal' ? node['value'] : undefined
  return typeof value === 'string' ? value : undefined
}
