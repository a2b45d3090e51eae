/**
 * Keeps the page correct under the browser's built-in translation. The translator replaces text nodes with its own
 * elements, but Svelte keeps writing to the original nodes and uses them as anchors for removal. So each original is
 * reinserted, empty, next to its translation. When Svelte changes or removes the original, the translation is removed,
 * and the browser translates any new text.
 */

/** The node that shows the translation of a text node. */
interface Translation {
  readonly node: ChildNode
  /** The original text. */
  readonly content: string
}

/** Starts observing `page`. Returns a cleanup function. */
export function tolerateTranslation(page: Node): () => void {
  const translations = new Translations()
  const observer = new MutationObserver((records) => {
    // Discard the mutation records caused by our own repairs.
    if (translations.handleMutations(records)) observer.takeRecords()
  })
  observer.observe(page, { childList: true, characterData: true, subtree: true })
  return () => observer.disconnect()
}

class Translations {
  readonly #byOriginal = new WeakMap<Text, Translation>()
  /** The text nodes that each translation replaces. */
  readonly #originals = new WeakMap<Node, readonly Text[]>()

  /** Repairs the DOM after a batch of mutations. Returns true if anything had to be changed. */
  handleMutations(records: readonly MutationRecord[]): boolean {
    const replaced = new Map<ChildNode, readonly ChildNode[]>()
    const touched = new Set<Text>()
    const written = new Set<Text>()
    for (const record of [...records, ...twoStepReplacements(records)]) {
      if (record.type === 'characterData') written.add(record.target as Text)
      const removed = [...record.removedNodes].flatMap(
        (node): readonly ChildNode[] => this.#originals.get(node) ?? [node as ChildNode],
      )
      for (const node of removed) {
        if (!(node instanceof Text)) continue
        touched.add(node)
        written.delete(node)
      }
      const replacement = record.addedNodes[0] as ChildNode | undefined
      // Only a translator replaces one node with another in a single mutation. Svelte never does.
      if (replacement !== undefined && !removed.includes(replacement) && removed.some((node) => this.#hasText(node))) {
        replaced.set(replacement, removed)
      }
    }
    for (const text of written) if (this.#byOriginal.has(text)) touched.add(text)
    for (const [replacement, nodes] of replaced) this.#reinsert(replacement, nodes, written)
    for (const text of touched) this.#sync(text, written.has(text))
    return touched.size > 0
  }

  #hasText(node: ChildNode): boolean {
    return node instanceof Text && (this.#byOriginal.has(node) || node.data.trim() !== '')
  }

  /** Reinserts the original nodes before their translation, with their text emptied. */
  #reinsert(replacement: ChildNode, nodes: readonly ChildNode[], written: ReadonlySet<Text>): void {
    if (!replacement.isConnected) return
    const ours = [...new Set(nodes)].filter((node) => !(node instanceof Element))
    const texts = ours.filter((node) => node instanceof Text)
    for (const text of texts) {
      const before = this.#byOriginal.get(text)
      const content = before !== undefined && text.data === '' ? before.content : text.data
      if (before !== undefined && before.node !== replacement) before.node.remove()
      // Some browsers translate inside the existing node.
      if (replacement.contains(text)) text.replaceWith(content)
      this.#byOriginal.set(text, { node: replacement, content })
      if (!written.has(text)) text.data = ''
    }
    replacement.before(...ours)
    this.#originals.set(replacement, texts)
  }

  #sync(text: Text, isWritten: boolean): void {
    const translation = this.#byOriginal.get(text)
    if (translation === undefined) return
    const { node, content } = translation
    if (text.isConnected && node.isConnected && !isWritten) {
      if (text.nextSibling !== node && !this.#replacesSeveral(node)) text.after(node)
      return
    }
    this.#byOriginal.delete(text)
    if (!isWritten) text.data = content
    node.remove()
    // Restore all other text nodes that this translation replaced.
    for (const other of this.#originals.get(node) ?? []) this.#sync(other, false)
  }

  #replacesSeveral(node: ChildNode): boolean {
    return (this.#originals.get(node) ?? []).length > 1
  }
}

type NodeChange = Pick<MutationRecord, 'type' | 'target' | 'removedNodes' | 'addedNodes'>

/**
 * Some browsers insert a `<font>` beside the text and then remove the text, or the other way round. Both count as a
 * replacement.
 */
function twoStepReplacements(records: readonly MutationRecord[]): readonly NodeChange[] {
  const fonts = records.filter(
    ({ addedNodes, removedNodes }) => removedNodes.length === 0 && addedNodes[0]?.nodeName === 'FONT',
  )
  return fonts.flatMap((added): readonly NodeChange[] => {
    const font = added.addedNodes[0]!
    const removal = records.find(
      (one) =>
        one.target === added.target &&
        one.addedNodes.length === 0 &&
        one.removedNodes[0] instanceof Text &&
        (one.previousSibling === font ||
          one.nextSibling === font ||
          (one.previousSibling === added.previousSibling && one.nextSibling === added.nextSibling)),
    )
    return removal === undefined
      ? []
      : [{ type: 'childList', target: added.target, removedNodes: removal.removedNodes, addedNodes: added.addedNodes }]
  })
}
