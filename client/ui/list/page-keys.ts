/** Handles the keys of a list's page that no field, row, menu or sheet has taken. */
import { rowOf } from '../rows/steady-order.svelte.ts'
import { settings } from '../settings.svelte.ts'
import type { Controls } from './controls.svelte.ts'
import { pageShortcut, type PageShortcut } from './keys.ts'
import type { SearchToggle } from './search-toggle.ts'

interface KeyTargets {
  readonly controls: Controls
  readonly searchToggle: SearchToggle
  /** False while the list is looked for or copied. */
  readonly hasList: boolean
  readonly isPanelOpen: boolean
  readonly togglePanel: () => void
}

export function handlePageKey(event: KeyboardEvent, targets: KeyTargets): void {
  if (event.defaultPrevented) return
  const field = (event.target as Element).closest('input:not([type=checkbox]), textarea, select, [contenteditable]')
  const act =
    event.key === 'Escape' && field === null
      ? escapeAction(targets)
      : shortcutAction(pageShortcut(event, { inField: field !== null, single: settings.singleKeys }), targets)
  // The dialog check searches the whole page, so it comes last and most keys skip it.
  if (act === null || document.querySelector('dialog[open]') !== null) return
  event.preventDefault()
  act()
}

function escapeAction({ controls, searchToggle, isPanelOpen, togglePanel }: KeyTargets): (() => void) | null {
  if (controls.search !== null) return () => void searchToggle.close()
  return isPanelOpen && rowOf(document.activeElement) === null ? togglePanel : null
}

function shortcutAction(shortcut: PageShortcut | null, targets: KeyTargets): (() => void) | null {
  const { controls, searchToggle, hasList, togglePanel } = targets
  if (shortcut === 'cluster') return togglePanel
  if (shortcut === 'share' || shortcut === 'keys') return () => (controls.sheet = shortcut)
  if (shortcut === null || !hasList) return null
  return {
    add: () => document.querySelector<HTMLElement>('[data-add]')?.focus(),
    search: () => searchToggle.open(),
    undo: () => controls.action({ do: 'undo', of: null }),
    redo: () => controls.action({ do: 'redo' }),
  }[shortcut]
}
