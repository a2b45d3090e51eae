/**
 * Undoes what a command writes to built-in objects, as `(players[name] ??= {}).score = 1` does to `Object` for the name
 * `constructor`.
 */

type Properties = ReadonlyMap<PropertyKey, PropertyDescriptor>

/** Uses only `Reflect`, because a command may have overwritten the functions of `Object`. */
export class BuiltInGuard {
  readonly #watched = new Map<object, { readonly name: string; readonly properties: Properties }>()

  /** Records the properties of `builtIn`, which a command can reach by the key `name`. */
  watch(name: string, builtIn: object): void {
    if (this.#watched.has(builtIn)) return
    const properties = new Map<PropertyKey, PropertyDescriptor>()
    for (const key of Reflect.ownKeys(builtIn)) properties.set(key, Reflect.getOwnPropertyDescriptor(builtIn, key)!)
    this.#watched.set(builtIn, { name, properties })
  }

  /** Restores every watched object. Returns the name of one that had changed, or null. */
  restore(): string | null {
    let changed: string | null = null
    for (const [builtIn, { name, properties }] of this.#watched) {
      for (const key of Reflect.ownKeys(builtIn)) {
        if (properties.has(key)) continue
        Reflect.deleteProperty(builtIn, key)
        changed = name
      }
      for (const [key, property] of properties) {
        if (Reflect.getOwnPropertyDescriptor(builtIn, key)?.value === property.value) continue
        Reflect.defineProperty(builtIn, key, property)
        changed = name
      }
    }
    return changed
  }
}
