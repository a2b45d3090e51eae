/** Keyboard shortcuts for playback and the inspector. */

export type PlayerMove = 'back' | 'toggle' | 'next' | 'first' | 'last'

const STEPS: { readonly [key: string]: PlayerMove } = {
  ArrowLeft: 'back',
  ' ': 'toggle',
  ArrowRight: 'next',
  Home: 'first',
  End: 'last',
}
/** Elements that use these keys themselves. */
const KEY_CONSUMERS = 'textarea, [contenteditable], input:not([type=range]), select, [role=menu], dialog'
const SPACE_CONSUMERS = 'button, a, summary'

export function stepFor(event: KeyboardEvent): PlayerMove | null {
  if (event.defaultPrevented || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey || event.isComposing) {
    return null
  }
  const { target } = event
  const step = STEPS[event.key]
  if (step === undefined || !(target instanceof Element) || target.closest(KEY_CONSUMERS) !== null) return null
  return step === 'toggle' && target.closest(SPACE_CONSUMERS) !== null ? null : step
}

/** True for an Escape that no field, menu or dialog handles. */
export function isEscape({ key, defaultPrevented, target }: KeyboardEvent): boolean {
  return key === 'Escape' && !defaultPrevented && target instanceof Element && target.closest(KEY_CONSUMERS) === null
}
