/** Tells the task tables of an app's whole backup from the other tables in it. */
import { fieldsOf, idField, idOf, textOf, valuesIn, type Fields } from './fields.ts'
import { nameOf } from './record-lists.ts'
import { doneStateOf } from './record-state.ts'

/** `key`: the table's normalized name. */
interface RecordTable {
  readonly key: string
  readonly records: readonly Fields[]
}

/** Fields that a hand-written item may have. Any other field may be a done state under an unknown name. */
export const PLAIN_FIELD =
  /^(?:id|type|text|title|name|content|task|item|todo|description|notes?|amount|quantity|qty|unit|due(?:date)?|list)$/
/** Kinds of records that give their name to the list entries that refer to them. */
const CATALOGS = ['product', 'item', 'article', 'ingredient', 'food']

export const hasDoneField = ({ records }: Pick<RecordTable, 'records'>): boolean =>
  records.some((fields) => !/none|unclear/.test(doneStateOf(fields).source))

const keysOf = ({ records }: RecordTable): readonly string[] =>
  [...new Set(records.flatMap((fields) => [...fields.keys()]))].toSorted()
const hasIds = ({ records }: RecordTable): boolean => records.every((fields) => idOf(fields) !== '')

/**
 * The tables that hold no tasks. Tables with a done field win over all but hand-written lists of the same form. If
 * there is none, several tables of different forms are a database, in which only a table's name can show that it holds
 * tasks.
 */
export function unrelatedTables<Table extends RecordTable>(
  all: readonly Table[],
  isNamedAsList: (key: string) => boolean,
): readonly Table[] {
  const tables = all.filter(({ records }) => records.length > 0)
  if (tables.length < 2) return []
  const doneKeys = new Set(tables.filter(hasDoneField).flatMap(keysOf))
  if (doneKeys.size === 0) {
    const stored = tables.filter(hasIds)
    const isDatabase = stored.length > 2 && new Set(stored.map((table) => keysOf(table).join())).size > 1
    return isDatabase ? tables.filter(({ key }) => !isNamedAsList(key)) : []
  }
  const isStored = tables.filter(hasDoneField).some(hasIds)
  const isHandWritten = (table: Table): boolean =>
    !isStored && !hasIds(table) && keysOf(table).every((key) => doneKeys.has(key) || PLAIN_FIELD.test(key))
  return tables.filter((table) => !hasDoneField(table) && !isHandWritten(table))
}

/** Names each entry after the product or item that it refers to by id, unless it has a name of its own. */
export function withCatalogNames(table: RecordTable, catalogs: readonly RecordTable[]): readonly Fields[] {
  for (const kind of CATALOGS) {
    const catalog = catalogs.find(({ key }) => key === kind || key === `${kind}s`)
    if (catalog === undefined) continue
    const names = new Map(catalog.records.filter(idOf).map((fields) => [idOf(fields), textOf(fields)]))
    return table.records.map((fields) => {
      const name = nameOf(fields) === '' ? names.get(idField(fields, [`${kind}id`])) : undefined
      return name === undefined ? fields : new Map([...fields, ['name', name]])
    })
  }
  return table.records
}

/**
 * Turns a dump that lists its tables as `{ name, rows }` into one that has a field for each table. Any other value
 * stays as it is.
 */
export function withTablesAsFields(value: unknown): unknown {
  const members = (valuesIn(fieldsOf(value).get('tables')) ?? []).map(fieldsOf)
  const typed = Array.isArray(value)
    ? value.filter((one: { readonly type?: unknown } | null) => one?.type === 'table').map(fieldsOf)
    : []
  const tables = [...members, ...typed].flatMap((fields) => {
    const rows = ['rows', 'data', 'records'].map((key) => fields.get(key)).find(Array.isArray)
    return rows === undefined ? [] : [[idField(fields, ['name', 'tablename', 'table']), rows] as const]
  })
  return tables.length > 1 && new Map(tables).size === tables.length ? Object.fromEntries(tables) : value
}
