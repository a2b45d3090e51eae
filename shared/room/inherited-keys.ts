/**
 * Hides `Object.prototype` from a running command, because keys may be names that users typed. Drafts ask `inherited`. The command's own
 * objects cannot become proxies, since `(state.a ??= {})[name]` uses the object itself, so they get another prototype until it ends.
 */

interface Run {
  readonly isDraft: (value: object) => boolean
  /** The objects whose prototype was replaced, with the original. */
  readonly prototypes: Map<object, object>
  /** How many elements of each array were visited. */
  readonly visited: Map<object, number>
  /** How the command has used `hasOwnProperty`. */
  method: 'unused' | 'read' | 'called' | 'hidden'
}

let current: Run | null = null

/** A key that is added to an object passes through its prototype's `set`, so nested new objects are found too. */
export const HIDING_PROTOTYPE: object = new Proxy(
  {},
  {
    get: (_, key) => inherited(key),
    has: () => false,
    set: (_, key, value, receiver) => Reflect.set(Object.create(null) as object, key, hideInherited(value), receiver),
  },
)

/** What a key reads as in an object that lacks it: undefined, except for the two methods that apps rely on. */
export function inherited(key: string | symbol): unknown {
  const run = current
  if (key === Symbol.toPrimitive) return () => '[object Object]'
  if (key !== 'hasOwnProperty' || run?.method === 'hidden') return undefined
  if (run?.method === 'unused') run.method = 'read'
  return function (this: object, name: string): boolean {
    if (run !== null) run.method = 'called'
    return Object.hasOwn(this, name)
  }
}

/** Hides the inherited keys of the plain objects in `value` until the running command ends. Frozen objects keep them. */
export function hideInherited<T>(value: T): T {
  if (current === null || typeof value !== 'object' || value === null || current.isDraft(value)) return value
  if (Array.isArray(value)) {
    const added: unknown[] = value.slice(current.visited.get(value))
    current.visited.set(value, value.length)
    added.forEach(hideInherited)
    return value
  }
  const prototype = Object.getPrototypeOf(value) as object | null
  if (prototype !== null && Object.getPrototypeOf(prototype) === null && Reflect.setPrototypeOf(value, HIDING_PROTOTYPE)) {
    current.prototypes.set(value, prototype)
    Object.values(value).forEach(hideInherited)
  }
  return value
}

/** Runs a command. If it reads `hasOwnProperty` and never calls it, that was a user's name, so it runs again without the method. */
export function runHidingInherited<T>(command: () => T, isDraft: Run['isDraft'], method: Run['method'] = 'unused'): T {
  const outer = current
  const run: Run = (current = { isDraft, prototypes: new Map(), visited: new Map(), method })
  try {
    const result = command()
    if (run.method !== 'read') return result
  } catch (error) {
    if (run.method !== 'read') throw error
  } finally {
    current = outer
    for (const [value, prototype] of run.prototypes) Reflect.setPrototypeOf(value, prototype)
  }
  return runHidingInherited(command, isDraft, 'hidden')
}
