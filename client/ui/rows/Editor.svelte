<script lang="ts">
  /** The inline editor for a row's text. An invisible copy of the text sizes the textarea. */
  import { untrack } from 'svelte'
  import type { Controls, Editing } from '../list/controls.svelte.ts'
  import { typingShortcut } from '../list/keys.ts'
  import { handleInput } from './line-breaks.ts'
  import { isMac } from '../browser/clipboard-and-files.ts'
  import { showCaret } from './caret.ts'
  import { mapCaret } from './map-caret.ts'
  import { handlePaste } from '../browser/paste.ts'
  import { refuseHugeText } from '../browser/size-guard.ts'
  import { itemsOf } from '../../text/pasted.ts'

  interface Props {
    controls: Controls
    editing: Editing
    label: string
    /** The value of `aria-describedby`. */
    description?: string | null
  }
  let { controls, editing, label, description = null }: Props = $props()

  /**
   * Keeps the field clear of the toolbar and the on-screen keyboard, also as the text grows. A field that was merely
   * recreated does not scroll, because the user may have scrolled away from it.
   */
  function keepVisible(field: HTMLTextAreaElement): () => void {
    const reveal = (): void => {
      if (document.activeElement === field) showCaret(field)
    }
    // The observer's first callback only reports the initial size.
    let shouldReveal = !isRecreated
    const growth = new ResizeObserver(() => {
      if (shouldReveal) reveal()
      shouldReveal = true
    })
    growth.observe(field)
    const controller = new AbortController()
    window.visualViewport?.addEventListener('resize', () => requestAnimationFrame(reveal), {
      signal: controller.signal,
    })
    return () => {
      growth.disconnect()
      controller.abort()
    }
  }

  const attachInput = (field: HTMLTextAreaElement) =>
    handleInput(field, {
      text: () => controls.editing?.text ?? '',
      typed: (text) => controls.typed(text),
      enter: (at) => {
        if (isWithin(editing.text, at)) controls.split(at)
        else controls.openLine(at === 0 && editing.what === 'item' && editing.text !== '' ? 'above' : 'below')
      },
      lines: (text) => controls.pasteItems(itemsOf(text)),
      table: (text) => controls.pasteTable(text),
    })

  /** Publishes the caret position to other users. */
  function publishCaret(field: HTMLTextAreaElement): () => void {
    const controller = new AbortController()
    const publish = (): void => {
      // A line break may have ended editing while its input event is still being dispatched.
      const now = controls.editing
      const item = now?.what === 'item' ? controls.item(now.id) : undefined
      if (item === undefined || document.activeElement !== field) return
      controls.action({
        do: 'caret',
        at: { item: item.id, at: mapCaret(field.value, item.text, field.selectionStart) },
      })
    }
    for (const type of ['selectionchange', 'input']) {
      document.addEventListener(type, publish, { signal: controller.signal })
    }
    return () => {
      controller.abort()
      controls.action({ do: 'caret', at: null })
    }
  }

  const isWithin = (text: string, at: number): boolean =>
    text.slice(0, at).trim() !== '' && text.slice(at).trim() !== ''

  /** Preserves the caret when the text is changed programmatically. The browser would move it to the end. */
  function keepCaret(field: HTMLTextAreaElement): void {
    $effect.pre(() => {
      const { text, caret } = editing
      if (field.value === text) return
      const isDraft = untrack(() => controls.editing?.what === 'draft')
      const at = isDraft ? Math.min(caret, text.length) : mapCaret(field.value, text, field.selectionStart)
      field.value = text
      field.setSelectionRange(at, at)
    })
  }

  /** Tracks IME composition, during which this row must not move in the DOM. Other rows move around it. */
  function watchComposition(field: HTMLTextAreaElement): () => void {
    const controller = new AbortController()
    field.addEventListener('compositionstart', () => (controls.order.composing = true), { signal: controller.signal })
    field.addEventListener('compositionend', () => (controls.order.composing = false), { signal: controller.signal })
    return () => {
      controller.abort()
      controls.order.composing = false
    }
  }

  /** The row was recreated at another position. `takeFocus` sets this, so it must be attached before `keepVisible`. */
  let isRecreated = false

  /** Takes over focus and caret from the row's previous field, unless this field already has them. */
  function takeFocus(field: HTMLTextAreaElement): void {
    const left = controls.rearranging
    const row = untrack(() => (editing.what === 'item' ? editing.id : null))
    const caret = left !== null && left.row === row ? left.caret : null
    isRecreated = caret !== null || document.activeElement === field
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
    const shortcut = typingShortcut(event, caret, isMac)
    if (shortcut === null) return
    event.preventDefault()
    event.stopPropagation()
    const id = editing.what === 'item' ? editing.id : null
    const here = id ?? (editing.what === 'draft' ? editing.after : null)
    switch (shortcut.do) {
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
        return controls.action(shortcut.do === 'undo' ? { do: 'undo', of: null } : { do: 'redo' })
      case 'move':
        return id === null ? undefined : controls.step(id, shortcut.to)
      case 'go':
        return go(here, shortcut.to, Math.min(start, value.length))
    }
  }

  function go(here: string | null, to: 'up' | 'down', column: number): void {
    // For a draft row, the item above is the one it was opened after.
    const neighbour =
      editing.what === 'draft' && to === 'up'
        ? here
        : here === null
          ? (controls.visible[0]?.id ?? null)
          : controls.neighbour(here, to)
    if (neighbour !== null) return controls.edit(neighbour, to === 'up' && column === 0 ? Infinity : column)
    if (to === 'down') {
      controls.finishEditing()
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

  /** The item above this row. For a draft row, that is the item it was opened after. */
  function above(id: string | null): string | null {
    return id !== null ? controls.neighbour(id, 'up') : editing.what === 'draft' ? editing.after : null
  }

  function leaveEmpty(id: string | null): void {
    const to = above(id)
    if (id === null) controls.finishEditing()
    else controls.delete(id)
    if (to !== null) controls.edit(to)
  }

  function onblur(event: FocusEvent & { currentTarget: HTMLTextAreaElement }): void {
    // Keep editing if the rows are being reordered, or if only the window lost focus.
    if (controls.rearranging !== null || document.activeElement === event.currentTarget) return
    // Closing an empty draft row shifts the rows below it. Wait until the pointer is released, or the click would be
    // lost.
    const left = editing
    controls.order.afterPress(() => controls.isTyping(left) && controls.finishEditing())
  }
</script>

<div class="editor autosize">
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
    onpaste={(event) =>
      handlePaste(
        event,
        (items) => controls.pasteItems(items),
        (table) => controls.pasteTable(table),
      )
    }
    {onblur}
    {@attach attachInput}
    {@attach refuseHugeText((text) => controls.showToast(text))}
    {@attach watchComposition}
    {@attach keepCaret}
    {@attach takeFocus}
    {@attach keepVisible}
    {@attach publishCaret}
  ></textarea>
</div>

<style>
  .editor {
    display: grid;
  }
</style>
