/** Finds the parts of an Office Open XML package (.docx, .xlsx) through its relationship files. */
import type { Zip } from './zip.ts'

export interface PartRelationship {
  readonly id: string
  /** The last segment of the type's URI, such as "worksheet". */
  readonly type: string
  /** The path within the package. */
  readonly part: string
}

/** Returns '' for a part that is missing. */
export async function readPart(zip: Zip, part: string): Promise<string> {
  const entry = zip.find(part)
  return entry === undefined ? '' : new TextDecoder().decode(await zip.read(entry))
}

/** `folder`: the folder of the part that `xml` describes, with a trailing slash, or '' for the package itself. */
export function parseRelationships(xml: string, folder: string): readonly PartRelationship[] {
  return findTags(xml, 'Relationship').map(({ Id = '', Type = '', Target = '' }) => ({
    id: Id,
    type: Type.slice(Type.lastIndexOf('/') + 1),
    part: Target.startsWith('/') ? Target.slice(1) : folder + Target.replace(/^\.\//, ''),
  }))
}

/** The attributes of each element with this name. Namespace prefixes are dropped, and entities are not decoded. */
export function findTags(xml: string, name: string): readonly Readonly<Record<string, string | undefined>>[] {
  const tags = xml.matchAll(new RegExp(`<(?:\\w+:)?${name}((?:\\s+[\\w:]+\\s*=\\s*(?:"[^"<]*"|'[^'<]*'))+)`, 'g'))
  return Array.from(tags, ([, attributes = '']) =>
    Object.fromEntries(Array.from(attributes.matchAll(/\b(\w+)\s*=\s*(["'])(.*?)\2/gs), ([, key = '', , value]) => [key, value])),
  )
}
