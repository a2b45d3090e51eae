<script lang="ts">
  /** The field that edits a row's text, in exactly the same place. An invisible copy of the text gives the field its size. */
  import { untrack } from 'svelte'
  import type { Controls, Editing } from '../list/controls.svelte.ts'
  import { whileTyping } from '../list/keys.ts'
  import { listen } from './line-breaks.ts'
  import { isMac } from '../browser/clipboard-and-files.ts'
  import { showCaret } from './caret.ts'
  import { samePlace } from './map-caret.ts'
  import { takePaste } from '../browser/paste.ts'
  import { itemsOf } from '../../text/pasted.ts'

  interface Props {
    controls: Controls
    editing: Editing
    label: string
    /** The id of what is to be said about the field. */
    description?: string | null
  }
  let { controls, editing, label, description = null }: Props = $props()

  /**
   * Keeps the field clear of the hand bar and of the on-screen keyboard, also while the text grows. A field that was only created again
   * does not scroll, because the user may have scrolled away from it.
   */
  function keepInSight(field: HTMLTextAreaElement): () => void {
    const look = (): void => {
      if (document.activeElement === field) showCaret(field)
    }
    // The first report is the initial size of the field.
    let isToLook = !isMadeAnew
    const growth = new ResizeObserver(() => {
      if (isToLook) look()
      isToLook = true
    })
    growth.observe(field)
    const client = new AbortController()
    window.visualViewport?.addEventListener('resize', () => requestAnimationFrame(look), { signal: client.signal })
    return () => {
      growth.disconnect()
      client.abort()
    }
  }

  const hear = (field: HTMLTextAreaElement) =>
    listen(field, {
      text: () => controls.editing?.text ?? '',
      typed: (text) => controls.typed(text),
      enter: (at) => {
        if (isWithin(editing.text, at)) controls.split(at)
        else controls.openLine(at === 0 && editing.what === 'item' && editing.text !== '' ? 'above' : 'below')
      },
      lines: (text) => controls.pasteItems(itemsOf(text)),
    })

  /** Lets the others see where the user types. */
  function tellCaret(field: HTMLTextAreaElement): () => void {
    const client = new AbortController()
    const tell = (): void => {
      // A line break ends editing while its event is still on the way.
      const now = controls.editing
      const item = now?.what === 'item' ? controls.item(now.id) : undefined
      if (item === undefined || document.activeElement !== field) return
      controls.action({ do: 'caret', at: { item: item.id, at: samePlace(field.value, item.text, field.selectionStart) } })
    }
    for (const type of ['selectionchange', 'input']) document.addEventListener(type, tell, { signal: client.signal })
    return () => {
      client.abort()
      controls.action({ do: 'caret', at: null })
    }
  }

  const isWithin = (text: string, at: number): boolean => text.slice(0, at).trim() !== '' && text.slice(at).trim() !== ''

  /** Keeps the caret where it is when the text changes from outside. The browser would move it to the end. */
  function keepCaret(field: HTMLTextAreaElement): void {
    $effect.pre(() => {
      const { text, caret } = editing
      if (field.value === text) return
      const isDraft = untrack(() => controls.editing?.what === 'draft')
      const at = isDraft ? Math.min(caret, text.length) : samePlace(field.value, text, field.selectionStart)
      field.value = text
      field.setSelectionRange(at, at)
    })
  }

  /** While a word is being composed, the row must stay in its place. Other rows move around it. */
  function watchWords(field: HTMLTextAreaElement): () => void {
    const client = new AbortController()
    field.addEventListener('compositionstart', () => (controls.calm.composing = true), { signal: client.signal })
    field.addEventListener('compositionend', () => (controls.calm.composing = false), { signal: client.signal })
    return () => {
      client.abort()
      controls.calm.composing = false
    }
  }

  /** The row was created again in another place. `begin` finds this out, so it must be attached before `keepInSight`. */
  let isMadeAnew = false

  /** Takes over the focus and the caret of the row's earlier field, unless they have been moved to this one already. */
  function begin(field: HTMLTextAreaElement): void {
    const left = controls.rearranging
    const row = untrack(() => (editing.what === 'item' ? editing.id : null))
    const caret = left !== null && left.row === row ? left.caret : null
    isMadeAnew = caret !== null || document.activeElement === field
    if (document.activeElement === field) return
    field.focus({ preventScroll: true })
    const at = Math.min(
      untrack(() => editing.caret),
      field.value.length,
    )
    field.setSelectionRange(...(caret ?? [at, at]))
  }

  function onkeydown(event: KeyboardEvent & { currentTarget: HTMLTextAreaElement }): void {
    const { value, selectionStart: start, selectionEnd: end, offsetHeight } = event.currentTarget
    const oneLine = offsetHeight < 2 * Number.parseFloat(getComputedStyle(event.currentTarget).lineHeight)
    const caret = {
      atStart: start === 0 && end === 0,
      within: start === end && isWithin(value, start),
      onFirstLine: start === end && (oneLine || start === 0),
      onLastLine: start === end && (oneLine || end === value.length),
      empty: value === '',
      typed: value !== editing.from,
    }
    const act = whileTyping(event, caret, isMac)
    if (act === null) return
    event.preventDefault()
    event.stopPropagation()
    const id = editing.what === 'item' ? editing.id : null
    const here = id ?? (editing.what === 'draft' ? editing.after : null)
    switch (act.do) {
      case 'keep':
        return controls.openLine('below')
      case 'keep-above':
        return controls.openLine(id === null ? 'below' : 'above')
      case 'split':
        return controls.split(start)
      case 'join':
        return controls.join(above(id))
      case 'stop':
        return controls.stop()
      case 'done-next':
        return doneAndNext(id)
      case 'delete-empty':
        return leaveEmpty(id)
      case 'undo':
      case 'redo':
        return controls.action(act.do === 'undo' ? { do: 'undo', of: null } : { do: 'redo' })
      case 'move':
        return id === null ? undefined : controls.step(id, act.to)
      case 'go':
        return go(here, act.to, Math.min(start, value.length))
    }
  }

  function go(here: string | null, to: 'up' | 'down', column: number): void {
    // For a new line, the item above is the one under which it was opened.
    const neighbour =
      editing.what === 'draft' && to === 'up' ? here : here === null ? (controls.visible[0]?.id ?? null) : controls.neighbour(here, to)
    if (neighbour !== null) return controls.edit(neighbour, to === 'up' && column === 0 ? Infinity : column)
    if (to === 'down') {
      controls.keep()
      controls.focus(null)
    }
  }

  function doneAndNext(id: string | null): void {
    if (id === null) return controls.openLine('below')
    const next = controls.neighbour(id, 'down')
    const item = controls.item(id)
    if (item !== undefined) controls.check(id, !item.done)
    if (next === null) controls.stop()
    else controls.edit(next)
  }

  /** The item in the line above. A new line is below the item under which it was opened. */
  function above(id: string | null): string | null {
    return id !== null ? controls.neighbour(id, 'up') : editing.what === 'draft' ? editing.after : null
  }

  function leaveEmpty(id: string | null): void {
    const to = above(id)
    if (id === null) controls.keep()
    else controls.delete(id)
    if (to !== null) controls.edit(to)
  }

  function onblur(event: FocusEvent & { currentTarget: HTMLTextAreaElement }): void {
    // The window lost the focus, not the field; or the row is being moved.
    if (controls.rearranging !== null || document.activeElement === event.currentTarget) return
    // An empty line that closes moves the rows below it. They must not move between press and release, or the click is lost.
    const left = editing
    controls.calm.afterPress(() => controls.isTyping(left) && controls.keep())
  }
</script>

<div class="editor">
  <span class="size" dir="auto" translate="no" aria-hidden="true">{editing.text}{'\u200b'}</span>
  <textarea
    rows="1"
    dir="auto"
    translate="no"
    aria-label={label}
    aria-describedby={description}
    enterkeyhint="enter"
    autocapitalize="sentences"
    autocomplete="off"
    value={editing.text}
    {onkeydown}
    onpaste={(event) => takePaste(event, (items) => controls.pasteItems(items))}
    {onblur}
    {@attach hear}
    {@attach watchWords}
    {@attach keepCaret}
    {@attach begin}
    {@attach keepInSight}
    {@attach tellCaret}></textarea>
</div>

<style>
  .editor {
    display: grid;
  }
  .size,
  textarea {
    grid-area: 1 / 1;
    min-width: 0;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .size {
    visibility: hidden;
  }
  textarea {
    display: block;
    margin: 0;
    padding: 0;
    border: 0;
    outline: none;
    background: none;
    resize: none;
    overflow: hidden;
    line-height: inherit;
    caret-color: var(--accent);
  }
</style>
