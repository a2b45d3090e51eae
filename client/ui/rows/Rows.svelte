<script lang="ts">
  /** The list's rows. They form a single tab stop, and rows that move slide to their new position. */
  import { flushSync, untrack } from 'svelte'
  import { rowElement, rowOf } from './steady-order.svelte.ts'
  import { DRAFT, type Controls } from '../list/controls.svelte.ts'
  import { Drag } from './drag.svelte.ts'
  import DraftRow from './DraftRow.svelte'
  import { GradualRows, isGap, MANY } from './gradual-rows.svelte.ts'
  import { language } from '../../i18n/language.svelte.ts'
  import { highlightMatches } from './search-highlight.ts'
  import { itemShortcut } from '../list/keys.ts'
  import { affectsViewport, measureRows, animateChange, type RowPositions } from './motion.ts'
  import { SectionsInView } from './sections-in-view.ts'
  import { isMac } from '../browser/clipboard-and-files.ts'
  import Row from './Row.svelte'
  import { searchKey } from '../list/search-key.ts'
  import { Sections } from './sections.ts'
  import { copySelection } from '../browser/copy-selection.ts'
  import type { Item } from '../../view.ts'
  import { GENERAL } from '../messages/general.ts'

  interface Props {
    controls: Controls
    locked: boolean
    /** The list is still being copied from a peer, so the last rows fade out. */
    arriving?: boolean
    onmenu: (item: Item, opener: HTMLElement) => void
  }
  let { controls, locked, arriving = false, onmenu }: Props = $props()

  const draft = { id: DRAFT } as const

  let list = $state<HTMLElement | null>(null)
  const drag = new Drag(
    untrack(() => controls),
    (id) => {
      const box = list === null ? null : rowElement(list, id)?.querySelector('input')
      if (box != null) openMenu(id, box)
    },
  )
  let entries = $derived.by((): readonly (Item | typeof draft)[] => {
    const { visible, editing } = controls
    if (editing?.what !== 'draft') return visible
    const { after } = editing
    const at = after === null ? 0 : visible.findIndex((item) => item.id === after) + 1
    return at === 0 && after !== null ? [...visible, draft] : [...visible.slice(0, at), draft, ...visible.slice(at)]
  })
  const gradual = new GradualRows()
  let rows = $derived(gradual.rows(entries, controls.current))
  let hasGaps = $derived(rows !== entries)
  const sections = new Sections<Item | typeof draft>()
  let parts = $derived(sections.of(rows, () => untrack(activeRow)))
  const sectionsInView = new SectionsInView(() => (list === null ? null : measureRows(list, controls.order.anchor())))
  // Every row reads these two values. As `$derived`, they would make Svelte check every row after any change.
  let isLocked = $state(untrack(() => locked))
  let isLong = $state(untrack(() => entries.length > MANY))
  $effect.pre(() => {
    isLocked = locked
    isLong = entries.length > MANY
    const { current, rows: states, visible } = controls
    const tabStop = entries.some((entry) => entry.id === current) ? current : (visible[0]?.id ?? null)
    untrack(() => {
      states.prune(entries)
      states.makeCurrent(tabStop)
    })
  })

  let before: RowPositions | null = null
  let was: typeof rows = []
  let ids: readonly string[] = []
  let lastQuery: string | null = null
  $effect.pre(() => {
    void parts
    untrack(() => {
      // Before the first render there are no positions to measure.
      if (list === null) return
      before = measureRows(list, controls.order.anchor())
      controls.rearranging = before.focus
    })
  })
  $effect(() => {
    void parts
    const now = entries.map((entry) => entry.id)
    untrack(() => {
      controls.rearranging = null
      // Positions were measured with rows shifted around the drop gap. They are now in their new order, so close the gap.
      if (drag.id === null) drag.closeGap()
      const changed = now.length !== ids.length || now.some((id, at) => id !== ids[at])
      // A draft row that the user opens or closes is not animated.
      const own = changed && now.includes(DRAFT) !== ids.includes(DRAFT)
      // The initial rows, and rows that a search had hidden, appear without animation.
      const appears = now.length - ids.length > 1 && (ids.length === 0 || controls.search !== lastQuery)
      // Most edits of a long list are below the viewport. Skipping the measurement then avoids a forced layout.
      if (before !== null && affectsViewport(before, was, rows)) {
        const { scrollY } = window
        animateChange(before, changed && !own && !appears, !own && drag.id === null)
        if (isLong && window.scrollY !== scrollY) sectionsInView.update(before.rows.children)
        if (changed && !own) controls.order.remember(before.at)
        if (hasGaps) gradual.renderVisible(before.rows)
      }
      before = null
      was = rows
      ids = now
      lastQuery = controls.search
      controls.order.leaving = new Set()
    })
  })

  $effect(() => {
    return list !== null && hasGaps ? gradual.renderInBatches(list) : undefined
  })

  $effect(() => {
    void parts
    if (list !== null) highlightMatches(list, searchKey(controls.search ?? '').trim())
  })

  $effect(() => {
    if (list === null) return
    const rows = list
    return untrack(() => {
      controls.order.watch(() => rows)
      return drag.on(rows)
    })
  })

  /** The row that the user is editing, selecting text in, or otherwise focused on. */
  function activeRow(): string | null {
    const { editing } = controls
    if (editing !== null) return editing.what === 'draft' ? DRAFT : editing.id
    const selection = document.getSelection()
    const chosen = selection?.isCollapsed === false ? rowOf(selection.anchorNode?.parentElement ?? null) : null
    return chosen ?? controls.order.anchor()
  }

  function onkeydown(event: KeyboardEvent): void {
    const target = event.target as HTMLElement
    const id = target.matches('input[type=checkbox]') ? rowOf(target) : null
    const shortcut = id === null ? null : itemShortcut(event, isMac, language.direction)
    if (id === null || shortcut === null || (locked && shortcut.do !== 'go')) return
    event.preventDefault()
    if (shortcut.do === 'go') goTo(id, shortcut.to)
    else if (shortcut.do === 'move') controls.step(id, shortcut.to)
    else if (shortcut.do === 'edit') controls.edit(id)
    else if (shortcut.do === 'delete') remove(id)
    else if (shortcut.do === 'take') controls.take(id)
    else openMenu(id, target)
  }

  function onfocusin(event: FocusEvent): void {
    const target = event.target as HTMLElement
    if (target.matches('input[type=checkbox]')) controls.current = rowOf(target)
    target.closest('[data-item]')?.toggleAttribute('data-focus', target.matches(':focus-visible'))
  }

  function onfocusout(event: FocusEvent): void {
    ;(event.target as HTMLElement).closest('[data-item]')?.removeAttribute('data-focus')
  }

  function goTo(id: string, to: 'up' | 'down' | 'top' | 'end'): void {
    const neighbour = controls.neighbour(id, to)
    if (neighbour !== null) controls.focus(neighbour)
    else if (to === 'down') document.querySelector<HTMLElement>('[data-add]')?.focus()
  }

  function remove(id: string): void {
    if (controls.item(id)?.standing.is === 'refused') controls.dismiss(id)
    else controls.delete(id)
  }

  function openMenu(id: string, from: HTMLElement): void {
    const item = controls.item(id)
    if (item !== undefined) onmenu(item, from)
  }

  function onclick(event: MouseEvent): void {
    if (locked) return
    const target = event.target as HTMLElement
    if (target.closest('a') !== null) return
    // If a remote change has just moved the rows, apply the click to the row that was under the pointer before.
    const meant = event.detail > 0 ? controls.order.intendedRow(event) : null
    const id = meant ?? rowOf(target)
    if (id === null) return
    if (target.closest('.grip, [data-held]') !== null && event.detail > 0) openMenu(id, target)
    else if (target.closest('.text') !== null && target.closest('textarea') === null) edit(id, event, meant === null)
    else if (meant !== null && meant !== rowOf(target) && target.closest('.check') !== null) {
      event.preventDefault()
      const item = controls.item(meant)
      if (item !== undefined) controls.check(meant, !item.done)
    }
  }

  function edit(id: string, event: MouseEvent, placed: boolean): void {
    if (document.getSelection()?.isCollapsed === false) return
    controls.edit(id, placed ? caretAt(event) : Infinity)
  }

  /** The text offset that was clicked, for placing the caret. */
  function caretAt(event: MouseEvent): number {
    if ('caretPositionFromPoint' in document) {
      const position = document.caretPositionFromPoint(event.clientX, event.clientY)
      return position !== null && position.offsetNode.nodeType === Node.TEXT_NODE ? position.offset : Infinity
    }
    const range = (document as Document & { caretRangeFromPoint?: (x: number, y: number) => Range | null }).caretRangeFromPoint?.(
      event.clientX,
      event.clientY,
    )
    return range?.startContainer.nodeType === Node.TEXT_NODE ? range.startOffset : Infinity
  }
</script>

<svelte:window
  onpointermove={(event) => controls.order.pointer(event, event.buttons !== 0)}
  onpointerdown={(event) => controls.order.pointer(event, true)}
  onpointerup={(event) => controls.order.pointer(event, false)}
  onscroll={() => list !== null && hasGaps && gradual.renderVisible(list)}
  onbeforeprint={() => flushSync(() => gradual.renderAll())}
/>

<div class="list" class:arriving data-locked={locked ? '' : null}>
  {#if drag.dropGap !== null}
    <div class="berth" style:top="{drag.dropGap.top}px" style:height="{drag.dropGap.height}px" aria-hidden="true"></div>
  {/if}
  <!-- svelte-ignore a11y_no_noninteractive_element_interactions, a11y_click_events_have_key_events: the list only handles events that bubble up from its rows' controls. -->
  <div
    role="list"
    aria-label={arriving ? GENERAL.itemsSoFar : GENERAL.items}
    class:long={isLong}
    bind:this={list}
    {onkeydown}
    {onclick}
    {onfocusin}
    {onfocusout}
    {@attach copySelection(() => controls.visible)}
  >
    {#each parts as part (part.id)}
      {#if isGap(part)}
        <div class="gap" style:--missing={part.missing.length} aria-hidden="true" data-gap></div>
      {:else}
        <div
          class="section"
          style:contain-intrinsic-block-size="auto calc({part.rows.length} * var(--row))"
          data-section
          {@attach sectionsInView.watch}
        >
          {#each part.rows as entry (entry.id)}
            {#if 'text' in entry}
              <Row
                item={entry}
                {controls}
                locked={isLocked}
                {onmenu}
                state={controls.rows.of(entry.id)}
                {isLong}
                dragged={drag.id === entry.id}
                lift={drag.id === entry.id ? drag.lift : 0}
              />
            {:else if controls.editing?.what === 'draft'}
              <DraftRow {controls} editing={controls.editing} />
            {/if}
          {/each}
        </div>
      {/if}
    {/each}
  </div>
  <div aria-hidden="true" data-leaving></div>
</div>

<style>
  .list {
    position: relative;
    overflow-anchor: none;
  }
  .long > .section:not([data-near]) {
    content-visibility: auto;
  }
  .gap {
    height: calc(var(--missing) * var(--row));
  }
  .arriving {
    mask: linear-gradient(#000 60%, transparent);
  }
  .berth {
    position: absolute;
    inset-inline: 0;
    border: 1px solid var(--contour);
    border-radius: var(--r2);
    background: var(--water);
    pointer-events: none;
    transition: top var(--move) var(--ease);
  }
  @media (max-width: 40rem) {
    .berth {
      border-inline: 0;
      border-radius: 0;
    }
  }
</style>
