/** The entries of a dictionary, for tests that compare languages. */

export type Entry = string | ((...given: unknown[]) => unknown)

/** Flattens a dictionary into paths such as "items.move" and their entries. Number and date formats are left out. */
export function entriesOf(part: object, path = ''): ReadonlyMap<string, Entry> {
  const entries = Object.entries(part).filter(([key]) => key !== 'format')
  return new Map(
    entries.flatMap(([key, entry]: [string, Entry | object]): (readonly [string, Entry])[] =>
      typeof entry === 'object' ? [...entriesOf(entry, `${path}${key}.`)] : [[`${path}${key}`, entry]],
    ),
  )
}

/** The entry's text, with placeholders for its arguments. */
export function filled(entry: Entry): string {
  return typeof entry === 'string' ? entry : [entry('⟨0⟩', '⟨1⟩', '⟨2⟩', '⟨3⟩', '⟨4⟩', '⟨5⟩')].flat().join('')
}
