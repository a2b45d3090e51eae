/**
 * Lets a name that a user typed, such as `constructor`, be an ordinary key in a command. `scores[name]` must then be
 * undefined, while a library needs `scores.constructor` to be `Object`, and a proxy cannot tell these reads apart. So a
 * command gets ordinary objects, unless its input mentions an inherited name. Then a probe runs it with that name
 * misspelled in the input. Lookups that the probe misspells come from the input, and find nothing in the real run. If
 * the two runs do not line up, no lookup of that name finds anything.
 */
import { BuiltInGuard } from './built-ins.ts'

/**
 * `object` is an argument or a new object. Those cannot be proxies: `(state.a ??= {})[name]` uses the object itself.
 */
type Holder = 'draft' | 'object'

interface Plan {
  /** The inherited names that the input is known to mention. */
  readonly names: readonly string[]
  /** Whether lookups in objects are intercepted, by another prototype that libraries may notice. */
  readonly interceptsObjects?: boolean
  /** Whether a lookup of one of `names` finds nothing, given the number of earlier ones. */
  readonly hides?: (name: string, count: number) => boolean
  readonly isProbe?: boolean
}

interface Run extends Plan {
  readonly isDraft: (value: object) => boolean
  readonly guard: BuiltInGuard
  /** The lookups of each inherited name, in order. True for one that was misspelled or hidden. */
  readonly lookups: Map<PropertyKey, boolean[]>
  /** Whether intercepting objects has made a difference. */
  hasHiddenInObject: boolean
  /** The objects whose prototype was replaced, with the original. */
  readonly prototypes: Map<object, object>
  /** How many elements of each array were visited. */
  readonly visited: Map<object, number>
  /** The names that `names` lacks and that a text of the input spells apart. */
  readonly spelledApart: Set<string>
  /** A name in the input that `names` lacks. It voids the run. */
  mentioned: string | null
  /** An inherited name that the command has evidently used as a key. It voids the run. */
  misused: string | null
}

/** `result` returns or throws what the command did. */
type FinishedRun<T> = Run & { readonly result: () => T }

const ORDINARY: Readonly<Record<string, object>> = {}
const lettersOf = (text: string): string => text.toLowerCase().replace(/[^a-z]/g, '')
const NAMES = new Map(Object.getOwnPropertyNames(Object.prototype).map((name) => [lettersOf(name), name]))
const anyName = (between: string): string =>
  [...NAMES].map(([letters, name]) => (name.startsWith('_') ? name : letters.split('').join(between))).join('|')
/** A name as one word of a text, in any letter case, because commands trim, split and lowercase names. */
const MENTION = new RegExp(`(?<![a-z])(?:${anyName('')})(?![a-z])`, 'gi')
/**
 * A whole text such as `TO STRING`, from which a command may derive a name. It is also ordinary language, so it counts
 * as a mention only if the command looks that name up.
 */
const SPELLED_APART = new RegExp(`^[^a-z]*(?:${anyName('[^a-z]*')})[^a-z]*$`, 'i')
const misspelled = (name: string): string => `${name.slice(0, -1)}q`

let current: Run | null = null

/**
 * Runs `command`, several times if it meets an inherited name. Calls `refuse` if that name is a key of an object that
 * cannot hide it.
 */
export function runWithTypedKeys<T>(command: () => T, isDraft: Run['isDraft'], refuse: (name: string) => never): T {
  const names: string[] = []
  const repeat = (plan: Plan): FinishedRun<T> => runOnce(command, isDraft, plan)
  const misused = new Set<string>()
  const probeAndRun = (interceptsObjects: boolean): FinishedRun<T> => {
    const probe = repeat({ names, interceptsObjects, isProbe: true })
    if (probe.mentioned !== null) return probe
    const unaligned = new Set(misused)
    const hides = (name: string, count: number): boolean =>
      unaligned.has(name) || (probe.lookups.get(name)?.[count] ?? true)
    for (;;) {
      const run = repeat({ names, interceptsObjects, hides })
      if (run.mentioned !== null) return run
      const name = names.find((one) => !unaligned.has(one) && !isAligned(run.lookups.get(one), probe.lookups.get(one)))
      if (name === undefined) {
        return run.prototypes.size === 0 || run.hasHiddenInObject || misused.size > 0 ? run : probeAndRun(false)
      }
      unaligned.add(name)
    }
  }
  for (let run = runOnce(command, isDraft, { names }); ; run = probeAndRun(true)) {
    const name = run.mentioned ?? run.misused
    if (name === null) return run.result()
    if (misused.has(name)) refuse(name)
    if (run.mentioned === null) misused.add(name)
    names.push(name)
  }
}

/**
 * A run may also make fewer lookups than its probe if none is misspelled: an own key `constructor` answers a library's
 * lookup.
 */
function isAligned(run: readonly boolean[] = [], probe: readonly boolean[] = []): boolean {
  return run.length === probe.length || (run.length < probe.length && !probe.includes(true))
}

function runOnce<T>(command: () => T, isDraft: Run['isDraft'], plan: Plan): FinishedRun<T> {
  const [outer, guard] = [current, new BuiltInGuard()]
  for (const name of ['__proto__', 'constructor', ...plan.names]) guard.watch(name, ORDINARY[name] ?? Object.prototype)
  for (const name of plan.names) guard.watch(name, (Reflect.get([], name) as object | undefined) ?? Array.prototype)
  const run: Run = (current = {
    isDraft,
    guard,
    lookups: new Map(),
    hasHiddenInObject: false,
    prototypes: new Map(),
    visited: new Map(),
    spelledApart: new Set(),
    mentioned: null,
    misused: null,
    ...plan,
  })
  let result: () => T
  try {
    const value = command()
    result = () => value
  } catch (error) {
    result = () => {
      throw error
    }
  }
  current = outer
  run.mentioned ??= [...run.spelledApart].find((name) => run.lookups.has(name)) ?? null
  for (const [value, prototype] of run.prototypes) Reflect.setPrototypeOf(value, prototype)
  run.misused = guard.restore() ?? run.misused
  return Object.assign(run, { result })
}

/**
 * Every key and value passes through this before the running command sees it. Aborts the run if a text mentions a new
 * name.
 */
export function screened<T>(value: T): T {
  const run = current
  if (run === null || typeof value !== 'string') return value
  if (value.search(MENTION) < 0) return SPELLED_APART.test(value) ? (screenedApart(run, value) as T) : value
  return value.replace(MENTION, (mention) => {
    const name = NAMES.get(lettersOf(mention))!
    if (run.names.includes(name)) return run.isProbe ? misspelled(mention) : mention
    run.mentioned = name
    throw new Error('The command restarts.')
  }) as T
}

function screenedApart({ names, isProbe, spelledApart }: Run, text: string): string {
  const name = NAMES.get(lettersOf(text))!
  if (names.includes(name)) return isProbe ? text.replace(/[a-z](?=[^a-z]*$)/i, 'q') : text
  spelledApart.add(name)
  return text
}

/** True if `screened` changes keys and values. The result of such a run is discarded. */
export const isProbing = (): boolean => current?.isProbe === true

/** What `key` reads as in an object or array that has no such key of its own. Arrays keep their methods. */
export function inherited(target: object, key: PropertyKey, holder: Holder): unknown {
  if (current !== null && !Array.isArray(target)) {
    if (typeof key === 'string' && recordLookup(current, key)) {
      current.hasHiddenInObject ||= holder === 'object'
      return undefined
    }
    // Conversion to text must work even if `toString` is hidden.
    if (key === Symbol.toPrimitive && current.names.length > 0) return () => '[object Object]'
  }
  const value: unknown = key === '__proto__' ? undefined : Reflect.get(target, key)
  if (typeof value === 'function') current?.guard.watch(String(key), value)
  return value
}

/** Returns true if the lookup must find nothing. */
function recordLookup({ names, hides, isProbe, lookups }: Run, key: string): boolean {
  const name = (isProbe && names.find((one) => misspelled(one) === key)) || key
  if (!(name in ORDINARY)) return false
  const earlier = lookups.get(name) ?? []
  const isHidden = name !== key || (names.includes(name) && hides?.(name, earlier.length) === true)
  earlier.push(isHidden)
  lookups.set(name, earlier)
  return isHidden
}

/**
 * Detects a stored value that was computed from an inherited function, as by `counts[word] = (counts[word] ?? 0) + 1`.
 * A probe misses a word that comes from the app's own dictionary, or that the command picks at random.
 */
export function noteStored(key: string, value: unknown): void {
  if (current === null || !(key in ORDINARY) || (current.interceptsObjects && current.names.includes(key))) return
  if (
    typeof value === 'string' ? value.includes('[native code]') : typeof value === 'function' || Number.isNaN(value)
  ) {
    current.misused = key
  }
}

/**
 * A key that is added to an object passes through its prototype's `set`, so nested new objects are found too. The
 * prototype itself shows its `constructor`, by which lodash and Immer recognize a plain object.
 */
export const HIDING_PROTOTYPE: object = new Proxy(
  Object.defineProperty({}, 'constructor', { value: Object, configurable: true }),
  {
    get: (target, key, receiver) =>
      receiver === HIDING_PROTOTYPE ? Reflect.get(target, key) : inherited(target, key, 'object'),
    has: (target, key) => inherited(target, key, 'object') !== undefined,
    set(_, key, value, receiver) {
      // An ordinary object would pass this assignment to an inherited setter.
      if (key === '__proto__' && current !== null) current.hasHiddenInObject = true
      return Reflect.set(Object.create(null) as object, key, hideInherited(value), receiver)
    },
  },
)

/**
 * If this run intercepts objects, gives the plain objects in `value` another prototype until it ends. Frozen objects
 * keep theirs.
 */
export function hideInherited<T>(value: T): T {
  if (typeof value !== 'object' || value === null || !current?.interceptsObjects || current.isDraft(value)) return value
  if (Array.isArray(value)) {
    const added: unknown[] = value.slice(current.visited.get(value))
    current.visited.set(value, value.length)
    added.forEach(hideInherited)
    return value
  }
  const prototype = Object.getPrototypeOf(value) as object | null
  if (
    prototype !== null &&
    Object.getPrototypeOf(prototype) === null &&
    Reflect.setPrototypeOf(value, HIDING_PROTOTYPE)
  ) {
    current.prototypes.set(value, prototype)
    Object.values(value).forEach(hideInherited)
  }
  return value
}
