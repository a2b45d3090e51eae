/** Finds the parts of an Office Open XML package (.docx, .xlsx) through its relationship files. */
import { baseName, normalizePath } from './file-names.ts'
import type { ReportUnread } from './types.ts'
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
  if (entry === undefined) return ''
  const bytes = await zip.read(entry)
  return new TextDecoder(bytes[0] === 0xff ? 'utf-16le' : bytes[0] === 0xfe ? 'utf-16be' : 'utf-8').decode(bytes)
}

/** `folder`: the folder of the part that `xml` describes, with a trailing slash, or '' for the package itself. */
export function parseRelationships(xml: string, folder: string): readonly PartRelationship[] {
  return findTags(xml, 'Relationship').map(({ Id = '', Type = '', Target = '' }) => ({
    id: Id,
    type: Type.slice(Type.lastIndexOf('/') + 1),
    part: normalizePath(/^[\\/]/.test(Target) ? Target : folder + Target),
  }))
}

/** The attributes of each element with this name. Namespace prefixes are dropped, and entities are not decoded. */
export function findTags(xml: string, name: string): readonly Readonly<Record<string, string | undefined>>[] {
  const tags = xml.matchAll(new RegExp(`<(?:\\w+:)?${name}((?:\\s+[\\w:]+\\s*=\\s*(?:"[^"<]*"|'[^'<]*'))+)`, 'g'))
  return Array.from(tags, ([, attributes = '']) =>
    Object.fromEntries(
      Array.from(attributes.matchAll(/\b(\w+)\s*=\s*(["'])(.*?)\2/gs), ([, key = '', , value]) => [key, value]),
    ),
  )
}

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" }

export function decodeEntities(xml: string): string {
  return xml.replaceAll(
    /&(?:(amp|lt|gt|quot|apos)|#(x[\da-fA-F]{1,5}|\d{1,6}));/g,
    (_, name: string, code: string) => ENTITIES[name] ?? String.fromCodePoint(Number(`0${code}`)),
  )
}

const MEDIA_PART = /(?:^|\/)(?:(?:media|embeddings)\/[^/]+|charts\/chart\d*\.xml|a(?:f|lt)chunk[^/]*)$/i
/** Comments, notes, headers, footers, a sheet's text boxes, and SmartArt. */
const ASIDE_PART = /\/(?:comments?|footnotes|endnotes|header|footer|drawings\/drawing|diagrams\/data)\d*\.xml$/i

/** Reports the content outside a document's body and a workbook's cells. */
export async function reportOtherParts(zip: Zip, report: ReportUnread): Promise<void> {
  for (const { name } of zip.entries) {
    if (MEDIA_PART.test(name)) report({ name: baseName(name), why: 'media' })
    if (!ASIDE_PART.test(name)) continue
    for (const paragraph of (await readPart(zip, name)).split(/<\/(?:\w+:)?(?:p|comment)>/)) {
      const text = Array.from(paragraph.matchAll(/<(?:\w+:)?t(?:\s[^<>]*)?>([^<]*)/g), ([, run]) => run).join('')
      // A bare page number is not worth naming.
      if (/\p{L}/u.test(text)) report({ name: decodeEntities(text).trim(), why: 'aside' })
    }
  }
}
