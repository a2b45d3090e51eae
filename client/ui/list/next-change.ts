/** Steps through the changes that the user missed. */
import { flushSync } from 'svelte'
import type { Controls } from './controls.svelte.ts'
import { rowElement, rowOf, rowsBelow } from '../rows/steady-order.svelte.ts'

/**
 * Unfolds the sections with changes, and scrolls to the next off-screen one. If all were visible, clears the marks and
 * the summary.
 */
export function scrollToNextChange(controls: Controls): void {
  const missed = controls.offline.missedChanges
  const list = document.querySelector<HTMLElement>('[role=list]')
  if (list === null) return
  const before = controls.visible
  flushSync(() => missed.changed.forEach((_, id) => controls.unfoldTo(id)))
  const changed = controls.visible.filter(({ id }) => missed.changed.has(id))
  const topRow = rowOf(rowsBelow(0, list).next().value ?? null)
  // A row that is not rendered is far from the viewport, and its position in the list tells on which side.
  const topOf = (id: string): number =>
    rowElement(list, id)?.getBoundingClientRect().top ??
    (topRow !== null && controls.positionOf(id) < controls.positionOf(topRow) ? -Infinity : Infinity)
  const next = changed.find(({ id }) => topOf(id) > window.innerHeight) ?? changed.find(({ id }) => topOf(id) < 0)
  if (next === undefined) return controls.visible === before ? missed.forget() : undefined
  flushSync(() => (controls.revealed = next.id))
  rowElement(list, next.id)?.scrollIntoView({ block: 'center' })
}
