<script lang="ts">
  /**
   * The field for new items: the list's last row, or docked at the bottom on a phone. Enter adds an item and keeps
   * focus. Several lines become several items. It is a combobox: Enter adds a suggestion only after the arrow keys have
   * chosen it.
   */
  import { untrack } from 'svelte'
  import type { Controls } from './controls.svelte.ts'
  import Icon from '../components/Icon.svelte'
  import { undoShortcut } from './keys.ts'
  import { isSticking, ListEnd } from './list-end.svelte.ts'
  import { chosenHeading, LIST_END, typedLines, type TypedHeading } from './placement.ts'
  import Suggestions from './Suggestions.svelte'
  import { finishTypeAhead } from '../front/type-ahead.ts'
  import { handleInput } from '../rows/line-breaks.ts'
  import { FOCUS_TARGET } from '../rows/steady-order.svelte.ts'
  import { narrow } from '../browser/clipboard-and-files.ts'
  import { linesIn } from '../../text/clean.ts'
  import { handlePaste } from '../browser/paste.ts'
  import { refuseHugeText } from '../browser/size-guard.ts'
  import { itemsOf } from '../../text/pasted.ts'
  import type { NewItem } from '../../view.ts'
  import { GENERAL } from '../messages/general.ts'
  import { ITEM, TEXT_MAX, tooLong } from '../messages/items.ts'
  import { addedToText, goToText } from '../messages/suggestions.ts'

  let { controls, empty }: { controls: Controls; empty: boolean } = $props()

  /**
   * Continues what the user has typed since naming the list. Otherwise focuses the field of an empty list, except on a
   * phone, where the keyboard would cover the page.
   */
  function takeFocus(box: HTMLTextAreaElement): () => void {
    const cancel = finishTypeAhead(box, takeTypedAhead)
    if (empty && !narrow.matches && document.activeElement === document.body) box.focus({ preventScroll: true })
    return cancel
  }

  /** A list with items is not the new one, so nothing is added to it unasked. */
  function takeTypedAhead(typed: string): void {
    const finished = empty ? typed.slice(0, typed.lastIndexOf('\n') + 1) : ''
    if (finished.trim() !== '') add(typedLines(finished))
    drafts.putBack(typed.slice(finished.length))
  }

  /** These keys return from a suggestion to the typed text. */
  const CARET_KEYS: ReadonlySet<string> = new Set(['ArrowLeft', 'ArrowRight', 'Home', 'End'])

  const { drafts } = untrack(() => controls)
  let text = $derived(drafts.box)
  let long = $derived(text.length > TEXT_MAX && linesIn(text).some((line) => line.length > TEXT_MAX))
  let duplicate = $derived(text.trim() === '' ? null : controls.duplicates.findTyped(text))
  let field = $state<HTMLTextAreaElement | null>(null)

  const end = new ListEnd(() => controls.lastOpen)

  /** The heading that the user typed last. New items go to its section until the field loses focus. */
  let typedHeading = $state.raw<TypedHeading | null>(null)
  let chosen = $derived(typedHeading && chosenHeading(typedHeading, controls.order.shown, controls.duplicates))
  let placeholder = $derived(chosen === null ? GENERAL.addAnItem : goToText(chosen.text))

  const listboxId = $props.id()
  /** True from typing until Escape or blur. */
  let isSuggesting = $state(false)
  let options = $derived(
    isSuggesting && text !== '' && !text.includes('\n')
      ? controls.memory.suggest(text, controls.duplicates, typedHeading !== null)
      : [],
  )
  let isOpen = $derived(options.length > 0)
  /** The suggestion chosen with the arrow keys. Held by text, because other users' edits may reorder the options. */
  let activeText = $state<string | null>(null)
  let active = $derived(options.findIndex((option) => option.text === activeText))

  /** `previous`: the field's text before a list was pasted, which undo restores. */
  function add(lines: readonly NewItem[], previous: string | null = null): void {
    const { items } = controls.addAtEnd(lines, previous, typedHeading && (chosen?.id ?? LIST_END))
    // Only a new row at the end is scrolled to.
    if (items.some(({ section }) => section === undefined)) end.isHere = true
    if (items.length === 1) reportSection(items[0]!)
    const heading = lines.findLast((line) => line.heading)
    if (heading !== undefined) {
      typedHeading = { text: heading.text, id: controls.duplicates.findHeading(heading.text)?.id ?? null }
    }
    if (heading !== undefined && chosen !== null) controls.announcer.announce(placeholder)
    drafts.box = ''
    close()
  }

  /** Says where an item went, because its section may be off screen. */
  function reportSection({ text: added, section }: NewItem): void {
    const heading = section === undefined ? undefined : controls.item(section)
    if (heading === undefined) return
    const show = (): void => controls.focus(controls.duplicates.find(added)?.id ?? heading.id)
    controls.showToast(addedToText(added, heading.text), GENERAL.show, show)
  }

  /** A suggestion was an item, so it stays one even if it ends in a colon. */
  const pick = (suggested: string): void => add([{ text: suggested, done: false }])

  const submit = (): void => (active < 0 ? add(typedLines(text)) : pick(options[active]!.text))

  function close(): void {
    isSuggesting = false
    activeText = null
  }

  function ontyped(typed: string): void {
    if (typed === text) return
    drafts.box = typed
    isSuggesting = true
    activeText = null
  }

  const attachInput = (box: HTMLTextAreaElement) =>
    handleInput(box, {
      text: () => text,
      typed: ontyped,
      enter: submit,
      lines: (lines) => add(itemsOf(lines), text),
      table: (table) => controls.openImport(table),
    })

  /** Keep the focus in the field when the button is pressed. Otherwise a phone's keyboard would close. */
  const keepFocus = (event: Event) => event.preventDefault()

  function press(): void {
    if (text.trim() !== '') add(typedLines(text))
    field?.focus()
  }

  /**
   * If the box is not sticky, the browser scrolls to it on focus, and rows laid out only then may push it out of view
   * again.
   */
  function onfocus(): void {
    end.isHere ||= !isSticking(field!.form!)
    controls.finishEditing()
  }

  function onblur(): void {
    close()
    // The field keeps the focus while the user is in another window.
    if (document.activeElement !== field) typedHeading = null
  }

  /** Moves through the suggestions, and past either end back to the typed text. Opens them if they are closed. */
  function arrow(event: KeyboardEvent): void {
    if (event.key === 'ArrowDown') isSuggesting = true
    if (!isOpen) return
    event.preventDefault()
    if (event.altKey) return
    const next = event.key === 'ArrowDown' ? active + 1 : (active < 0 ? options.length : active) - 1
    activeText = options[next]?.text ?? null
  }

  /** Moves focus to the row above the box, where arrow-key navigation continues. */
  function leave(): void {
    const { left, width, top } = field!.form!.getBoundingClientRect()
    const above = document.elementFromPoint(left + width / 2, top - 12)?.closest<HTMLElement>('[data-item]')
    field?.blur()
    // Allow scrolling here, because the box may partly cover that row.
    above?.querySelector<HTMLElement>(FOCUS_TARGET)?.focus()
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.key === 'Enter') {
      event.preventDefault()
      submit()
    } else if (event.key === 'Escape') {
      if (isOpen) close()
      else leave()
    } else if (event.key === 'ArrowUp' && text === '' && !event.altKey) {
      event.preventDefault()
      controls.focus(controls.visible.at(-1)?.id ?? null)
    } else if (text === '') {
      const command = undoShortcut(event)
      if (command === null) return
      event.preventDefault()
      controls.action(command === 'redo' ? { do: 'redo' } : { do: 'undo', of: null })
    } else if (
      (event.key === 'ArrowDown' || event.key === 'ArrowUp') &&
      !event.shiftKey &&
      !event.ctrlKey &&
      !event.metaKey
    ) {
      arrow(event)
    } else if (CARET_KEYS.has(event.key)) {
      activeText = null
    }
  }
</script>

<div class="end" aria-hidden="true" {@attach (place) => end.watch(place)}></div>
<form
  class={['add keep-clear', { typed: text.trim() !== '', open: isOpen }]}
  data-foot={end.isDocked ? 'docked' : ''}
  onsubmit={(event) => event.preventDefault()}
>
  <button
    type="button"
    class="plus"
    aria-label={GENERAL.add}
    onpointerdown={keepFocus}
    onmousedown={keepFocus}
    onclick={press}
  >
    <Icon name="plus" />
  </button>
  <span class="field autosize">
    <span class="size" dir="auto" translate="no" aria-hidden="true">{text === '' ? placeholder : text}{'\u200b'}</span>
    <textarea
      rows="1"
      dir="auto"
      aria-label={GENERAL.addAnItem}
      role="combobox"
      aria-autocomplete="list"
      aria-expanded={isOpen}
      aria-controls={isOpen ? listboxId : undefined}
      aria-activedescendant={active < 0 ? undefined : `${listboxId}-${active}`}
      {placeholder}
      enterkeyhint="enter"
      autocapitalize="sentences"
      autocomplete="off"
      value={text}
      bind:this={field}
      {onfocus}
      {onblur}
      {onkeydown}
      onpaste={(event) =>
        handlePaste(
          event,
          (items) => add(items, text),
          (table) => controls.openImport(table),
        )
      }
      data-add
      {@attach attachInput}
      {@attach refuseHugeText((text) => controls.showToast(text))}
      {@attach (box) => untrack(() => takeFocus(box))}
    ></textarea>
  </span>
  <span class={['there', { shown: duplicate !== null }]}>
    <span role="status">
      {duplicate === null ? '' : duplicate.done ? GENERAL.doneAlready : GENERAL.onTheListAlready}
    </span>
    {#if duplicate?.done === true}
      <button
        type="button"
        class="button small text"
        aria-label={ITEM.untick(duplicate.text)}
        onpointerdown={keepFocus}
        onmousedown={keepFocus}
        onclick={press}
      >
        {GENERAL.untick}
      </button>
    {/if}
  </span>
  {#if long}<span class="why" role="status">{tooLong(text)}</span>{/if}
  {#if isOpen}<Suggestions id={listboxId} {options} {active} onpick={pick} />{/if}
</form>

<style>
  .add {
    position: relative;
    display: grid;
    grid-template-columns: 1.5rem 1.875rem minmax(0, 1fr);
    grid-auto-columns: fit-content(45%);
    align-items: start;
    min-height: var(--row);
    margin-top: var(--s1);
    border-radius: var(--r2);
    color: var(--ink-3);
    cursor: text;
  }
  .plus {
    grid-column: 2;
    display: grid;
    place-items: center;
    width: 1.875rem;
    height: var(--row);
    padding: 0;
    border: 0;
    border-radius: var(--r1);
    background: none;
    color: inherit;
    cursor: pointer;
  }
  .plus:hover,
  .typed .plus {
    color: var(--accent);
  }
  .plus:focus-visible {
    outline-offset: -2px;
  }
  .plus,
  .field,
  .there {
    grid-row: 1;
  }
  .there {
    grid-column: -1;
    align-self: center;
    font-size: var(--text-s);
    text-align: end;
  }
  .there.shown {
    padding-inline: var(--s3);
  }
  .there .button {
    margin-inline-end: calc(-1 * var(--s2));
  }
  @media (pointer: coarse) {
    .there .button {
      min-height: 2.75rem;
    }
  }
  .why {
    grid-column: 3;
    padding: 0 var(--s2) var(--s2);
    color: var(--trouble);
    font-size: var(--text-s);
  }
  .field {
    grid-column: 3;
    display: grid;
    padding: calc((var(--row) - 1.5em) / 2) var(--s2);
    font-size: var(--text-row);
    line-height: 1.5;
    scroll-margin-bottom: var(--s8);
  }
  textarea {
    color: var(--ink);
    scroll-margin-bottom: var(--s8);
  }
  .add:focus-within {
    background: var(--raised);
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  @media (min-width: 40.01rem) and (min-height: 480px) {
    .add {
      position: sticky;
      bottom: calc(var(--s2) + var(--keyboard));
      z-index: 2;
    }
    /*
     * The box is always visible, but the browser would still scroll to honour the scroll padding. The full path keeps
     * `:has` from searching all rows on each key press.
     */
    :global(html:has(> body > #page > div > div > main > form > span > [data-add]:focus)) {
      scroll-padding-bottom: 0;
    }
    .end {
      scroll-margin-bottom: 5rem;
    }
    /* Hides the rows that scroll under the docked box, and draws its top border. */
    .add[data-foot='docked']::before {
      content: '';
      position: absolute;
      inset: calc(-1 * var(--s1)) 0 calc(-1 * var(--s2));
      z-index: -1;
      border-top: 1px solid var(--hairline);
      background: var(--paper);
    }
    /* Also hides those rows' margin notes. */
    .add[data-foot='docked']::after {
      content: '';
      position: absolute;
      inset-block: calc(-1 * var(--s1)) calc(-1 * var(--s2));
      inset-inline-start: 100%;
      z-index: -1;
      width: calc((100vw - var(--measure)) / 2);
      background: var(--paper);
    }
    :global(.with-panel) .add::after {
      width: 10rem !important;
    }
    /* The docked background covers the usual focus ring. */
    .add[data-foot='docked']:focus-within {
      outline: 2px solid var(--accent);
      outline-offset: -2px;
    }
  }
  @media (max-width: 40rem) {
    .add {
      position: fixed;
      inset: auto 0 var(--keyboard);
      z-index: 4;
      grid-template-columns: 44px minmax(0, 1fr);
      align-items: center;
      min-height: 3.5rem;
      max-height: 40dvh;
      margin: 0;
      padding-block: 0 env(safe-area-inset-bottom);
      padding-inline: 7px 18px;
      overflow-y: auto;
      border-radius: 0;
      border-top: 1px solid var(--hairline);
      background: var(--raised);
    }
    .add:focus-within {
      /* Above a tall keyboard, a long text reaches the header. */
      z-index: 6;
      box-shadow: inset 0 2px 0 var(--accent);
    }
    .field {
      grid-column: 2;
    }
    .plus {
      grid-column: 1;
      width: 44px;
      height: 44px;
      color: var(--accent);
    }
    /* Keyboards without an Enter key need a visible button. */
    .typed .plus {
      border-radius: 50%;
      background: var(--accent);
      color: var(--on-accent);
    }
    .why {
      grid-column: 2;
      padding-inline: 0.25rem;
    }
    .plus :global(svg) {
      width: 22px !important;
      height: 22px !important;
    }
    .field {
      padding-inline: 0.25rem;
    }
  }
  /* In a short window the rows get the space. The focused box stays docked, because its keyboard may be why the window is short. */
  @media (max-width: 40rem) and (max-height: 479.98px) {
    .add:not(:focus-within) {
      position: relative;
      inset: auto;
      z-index: auto;
      max-height: none;
    }
    /* Keeps its place, so that the buttons below do not move while they are pressed. */
    .end:has(+ .add:focus-within) {
      margin-bottom: 3.5rem;
    }
  }
  @media (pointer: coarse) and (min-width: 40.01rem) {
    .add {
      grid-template-columns: 0.625rem 2.75rem minmax(0, 1fr);
    }
    .plus {
      width: 2.75rem;
      height: 2.75rem;
    }
  }
  /* The suggestions extend beyond the box, and cover the toast about the previous item. */
  .add.open {
    z-index: 21;
    overflow: visible;
  }
  @media (forced-colors: active) {
    .add:focus-within {
      outline: 2px solid Highlight;
      outline-offset: -2px;
    }
  }
  @media print {
    .add {
      display: none;
    }
  }
</style>
