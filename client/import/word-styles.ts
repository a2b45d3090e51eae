/**
 * Resolves the formatting that a Word paragraph or run inherits from styles.xml and numbering.xml (ECMA-376 part 1,
 * 17.7 and 17.9).
 */

type Optional = Element | null | undefined

export const attributeOf = (element: Optional, name = 'val'): string =>
  element?.getAttributeNS(element.namespaceURI, name) ?? ''

export function childOf(parent: Optional, name: string): Element | undefined {
  for (let child = parent?.firstElementChild; child; child = child.nextElementSibling) {
    if (child.localName === name) return child
  }
  return undefined
}

/** The `val` of a child element, or '' if there is none. */
export const valueOf = (parent: Optional, name: string): string => attributeOf(childOf(parent, name))

/** A property is on if its element is present, unless its value turns it off. */
export const isOn = (property: Element | undefined): boolean =>
  property !== undefined && !/^(?:0|false|off)$/.test(attributeOf(property))

/** Also ends a cycle of styles that are based on each other. */
const INHERITANCE_MAX = 20
/** Word derives a style's id from its localized name. The id matters only if the document does not define the style. */
const HEADING_NAME = /^(?:heading|berschrift|ttulo|titre) ?([1-9])$/i
const BODY_TEXT_LEVEL = 9

export class WordStyles {
  readonly #styles: ReadonlyMap<string, Element>
  readonly #lists: ReadonlyMap<string, Element>
  readonly #definitions: ReadonlyMap<string, Element>

  constructor(roots: { readonly styles: Optional; readonly numbering: Optional }) {
    this.#styles = childrenBy(roots.styles, 'style', 'styleId')
    this.#lists = childrenBy(roots.numbering, 'num', 'numId')
    this.#definitions = childrenBy(roots.numbering, 'abstractNum', 'abstractNumId')
  }

  /** 0 for the document's title, 1 to 9 for a heading, and null for other text. */
  headingLevel(paragraph: Element): number | null {
    const id = styleIdOf(paragraph)
    for (const source of this.#sourcesOf(paragraph)) {
      const name = source === paragraph && !this.#styles.has(id) ? id : valueOf(source, 'name')
      const outline = Number.parseInt(valueOf(childOf(source, 'pPr'), 'outlineLvl'), 10)
      if (/^title$/i.test(name)) return 0
      if (outline >= 0) return outline < BODY_TEXT_LEVEL ? outline + 1 : null
      if (HEADING_NAME.test(name)) return Number(name.at(-1))
    }
    return null
  }

  /** Whether the paragraph belongs to a generated table of contents, which repeats the headings. */
  isContentsEntry(paragraph: Element): boolean {
    return /^toc (?:\d|heading)$/i.test(valueOf(this.#styles.get(styleIdOf(paragraph)), 'name'))
  }

  /** The bullet or number format of a list paragraph. Null for any other paragraph. */
  bulletOf(paragraph: Element): { readonly text: string; readonly font: string; readonly depth: number } | null {
    const sources = this.#sourcesOf(paragraph)
    const inherited = (name: string): string | undefined =>
      sources.map((source) => valueOf(numberingOf(source), name)).find(Boolean)
    const id = inherited('numId') ?? '0'
    if (id === '0') return null
    const list = this.#lists.get(id)
    const levels = childrenBy(this.#definitionOf(list), 'lvl', 'ilvl')
    const isForStyle = (level: Element): boolean =>
      sources.slice(1).some((style) => attributeOf(style, 'styleId') === valueOf(level, 'pStyle'))
    const depth = inherited('ilvl') ?? (attributeOf([...levels.values()].find(isForStyle), 'ilvl') || '0')
    const level = childOf(childrenBy(list, 'lvlOverride', 'ilvl').get(depth), 'lvl') ?? levels.get(depth)
    return {
      text: valueOf(level, 'lvlText'),
      font: attributeOf(childOf(childOf(level, 'rPr'), 'rFonts'), 'ascii'),
      depth: /^\d$/.test(depth) ? Number(depth) : 0,
    }
  }

  /** Looks up a run's properties: its own, then those of its character style and of its paragraph's style. */
  formatOf(run: Optional, paragraph: Element): (name: string) => Element | undefined {
    const sources = [run, ...this.#chain(valueOf(childOf(run, 'rPr'), 'rStyle')), ...this.#chain(styleIdOf(paragraph))]
    const formats = sources.flatMap((source) => childOf(source, 'rPr') ?? [])
    return (name) => formats.map((format) => childOf(format, name)).find(Boolean)
  }

  /** A definition may only point to a list style, whose own list has the levels. */
  #definitionOf(list: Optional): Element | undefined {
    const own = this.#definitions.get(valueOf(list, 'abstractNumId'))
    const linked = this.#lists.get(valueOf(numberingOf(this.#styles.get(valueOf(own, 'numStyleLink'))), 'numId'))
    return this.#definitions.get(valueOf(linked, 'abstractNumId')) ?? own
  }

  #sourcesOf(paragraph: Element): readonly Element[] {
    return [paragraph, ...this.#chain(styleIdOf(paragraph))]
  }

  #chain(id: string): readonly Element[] {
    const chain: Element[] = []
    for (
      let style = this.#styles.get(id);
      style && chain.length < INHERITANCE_MAX;
      style = this.#styles.get(valueOf(style, 'basedOn'))
    ) {
      chain.push(style)
    }
    return chain
  }
}

const styleIdOf = (paragraph: Element): string => valueOf(childOf(paragraph, 'pPr'), 'pStyle')
const numberingOf = (source: Optional): Element | undefined => childOf(childOf(source, 'pPr'), 'numPr')

function childrenBy(parent: Optional, name: string, key: string): ReadonlyMap<string, Element> {
  const children = [...(parent?.children ?? [])].filter(
    (child) => child.localName === name && attributeOf(child, key) !== '',
  )
  return new Map(children.map((child) => [attributeOf(child, key), child]))
}
