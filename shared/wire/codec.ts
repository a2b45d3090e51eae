/**
 * Formats as values. A format is declared once. How it is packed and read, its type (`Of`) and random values for tests
 * (tests/fuzz/values.ts) follow from the declaration.
 *
 *     const CARET = group('', { item: text(128), at: upTo(2_000) })
 *     type Caret = Of<typeof CARET> // { readonly item: string, readonly at: number }
 *     row('caret', CARET) // is packed as [item, at]
 */
import * as field from './fields.ts'

/** The format of one or more consecutive fields of a packed array. */
export interface Format<T> {
  /** The number of fields. */
  readonly size: number
  readonly like: FormatShape
  put(to: unknown[], value: T): void
  /** Reads the fields from index `at` on. Throws `Unreadable` with `name` as the field's name. */
  take(from: readonly unknown[], at: number, name: string): T
}

export type Of<F> = F extends Format<infer T> ? T : never
type Fields = Readonly<Record<string, Format<unknown>>>
export type Row<F extends Fields> = { readonly [K in keyof F]: Of<F[K]> }

/** Describes a format's structure, so that tests can generate values. `own` is a hand-written format. */
export type FormatShape =
  | { readonly is: 'number' | 'text' | 'bytes'; readonly from?: number; readonly most: number }
  | { readonly is: 'time' | 'bool' | 'id' | 'cluster' | 'own' }
  | { readonly is: 'choice'; readonly of: readonly unknown[] }
  | { readonly is: 'null or' | 'list' | 'row'; readonly of: Format<unknown> }
  | { readonly is: 'checked'; readonly of: Format<unknown>; readonly check: (value: never) => void }
  | { readonly is: 'group'; readonly of: Fields }
  /** The fields of `of`, and then log entries that follow `previous`. */
  | { readonly is: 'entries'; readonly of: Format<unknown>; readonly previous: (value: never) => number }

/** A single field. Without `pack`, the value is packed as it is. */
export function one<T>(
  like: FormatShape,
  read: (value: unknown, name: string) => T,
  pack?: (value: T) => unknown,
): Format<T> {
  return {
    size: 1,
    like,
    put: pack === undefined ? (to, value) => void to.push(value) : (to, value) => void to.push(pack(value)),
    take: (from, at, name) => read(from[at], name),
  }
}

export const uint = one({ is: 'number', most: field.UINT_MAX }, field.uint)
export const positive = one({ is: 'number', from: 1, most: field.UINT_MAX }, field.positive)
export const millis = one({ is: 'time' }, field.millis)
export const bool = one({ is: 'bool' }, field.bool)
export const id = one({ is: 'id' }, field.id)
export const cluster = one({ is: 'cluster' }, field.cluster, field.clusterBytes)

export function upTo(max: number): Format<number> {
  return one({ is: 'number', most: max }, (value, name) => field.upTo(value, name, max))
}

export function text(max: number): Format<string> {
  return one({ is: 'text', most: max }, (value, name) => field.text(value, name, max))
}

export function bytes(max: number): Format<Uint8Array> {
  return one({ is: 'bytes', most: max }, (value, name) => field.bytesUpTo(value, name, max))
}

/** An enumeration, packed as the value's position in `choices`. Only add choices at the end. */
export function oneOf<const T>(choices: readonly T[]): Format<T> {
  return one(
    { is: 'choice', of: choices },
    (value, name) => field.oneOf(value, name, choices),
    (value) => choices.indexOf(value),
  )
}

/** A constant, which takes up no field. */
export function always<const T>(value: T): Format<T> {
  return { size: 0, like: { is: 'choice', of: [value] }, put: () => {}, take: () => value }
}

export function orNull<T>(of: Format<T>): Format<T | null> {
  return {
    size: 1,
    like: { is: 'null or', of },
    put: (to, value) => {
      if (value === null) to.push(null)
      else of.put(to, value)
    },
    take: (from, at, name) => (from[at] === null ? null : of.take(from, at, name)),
  }
}

/** An array of at most `max` values. The fields of multi-field values are flattened into it. */
export function list<T>(of: Format<T>, max: number): Format<readonly T[]> {
  const read = (value: unknown, name: string): readonly T[] => {
    const all = field.list(value, name, max * of.size)
    if (all.length % of.size !== 0) field.refuse(name, 'not complete')
    const values: T[] = []
    for (let at = 0; at < all.length; at += of.size) values.push(of.take(all, at, name))
    return values
  }
  const pack = (values: readonly T[]): readonly unknown[] => {
    const all: unknown[] = []
    for (const value of values) of.put(all, value)
    return all
  }
  return one({ is: 'list', of }, read, pack)
}

/** Several consecutive fields. `prefix` is prepended to their names in errors. */
export function group<F extends Fields>(prefix: string, fields: F): Format<Row<F>> {
  const parts = Object.entries(fields).map(([key, of]) => ({ key, of, name: prefix + key }))
  return {
    size: parts.reduce((sum, { of }) => sum + of.size, 0),
    like: { is: 'group', of: fields },
    put(to, value) {
      for (let k = 0; k < parts.length; k++) parts[k]!.of.put(to, value[parts[k]!.key])
    },
    take(from, start) {
      const value: Record<string, unknown> = {}
      let at = start
      for (const { key, of, name } of parts) {
        value[key] = of.take(from, at, name)
        at += of.size
      }
      return value as Row<F>
    },
  }
}

/** A nested array with exactly these fields. */
export function row<T>(name: string, of: Format<T>): Format<T> {
  return one(
    { is: 'row', of },
    (value) => of.take(field.fields(value, name, of.size), 0, name),
    (value) => packed(of, value),
  )
}

/** Adds a validation of the whole value. `check` rejects a value by calling `refuse`. */
export function checked<T>(of: Format<T>, check: (value: T) => void): Format<T> {
  const take = (from: readonly unknown[], at: number, name: string): T => {
    const value = of.take(from, at, name)
    check(value)
    return value
  }
  return { ...of, like: { is: 'checked', of, check }, take }
}

/** Appends the fields of a value to `head`, and returns that array. */
export function packed<T>(of: Format<T>, value: T, ...head: unknown[]): readonly unknown[] {
  of.put(head, value)
  return head
}
