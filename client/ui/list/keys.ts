/** Maps key presses to commands. The functions are pure, so that they can be tested without a DOM. */
import { arrowOf, type Direction } from '../browser/arrow-keys.ts'
import { isComposed } from '../rows/composition.ts'

export type Destination = 'up' | 'down' | 'top' | 'end'

export type ItemShortcut =
  | { readonly do: 'go'; readonly to: Destination }
  | { readonly do: 'move'; readonly to: Destination }
  | { readonly do: 'edit' | 'delete' | 'take' | 'convert' | 'menu' }

export type TypingShortcut =
  | { readonly do: 'keep' | 'keep-above' | 'split' | 'join' | 'done-next' | 'stop' | 'delete-empty' | 'undo' | 'redo' }
  | { readonly do: 'go' | 'move'; readonly to: 'up' | 'down' }

export type PageShortcut = 'add' | 'search' | 'undo' | 'redo' | 'share' | 'cluster' | 'keys'

export interface Key {
  readonly key: string
  /** The physical key, named by its letter on a US keyboard: "KeyZ". */
  readonly code: string
  readonly altKey: boolean
  readonly ctrlKey: boolean
  readonly metaKey: boolean
  readonly shiftKey: boolean
  /** During IME composition, all keys belong to the input method. */
  readonly isComposing: boolean
  readonly keyCode: number
}

/** The facts about the caret that shortcuts depend on. */
export interface CaretPosition {
  readonly atStart: boolean
  /** The caret has text on both sides, and nothing is selected. */
  readonly within: boolean
  readonly onFirstLine: boolean
  readonly onLastLine: boolean
  readonly empty: boolean
  /** The field has typed text on its own undo stack. */
  readonly typed: boolean
}

const STEPS: { readonly [key: string]: Destination } = { ArrowUp: 'up', ArrowDown: 'down', Home: 'top', End: 'end' }

export function itemShortcut(key: Key, mac: boolean, direction: Direction = 'ltr'): ItemShortcut | null {
  if (isComposed(key)) return null
  const step = STEPS[key.key]
  if (step !== undefined) {
    if (hasMoveModifier(key, mac)) return { do: 'move', to: step }
    return hasNoModifier(key) ? { do: 'go', to: step } : null
  }
  if (key.key === 'F10' && key.shiftKey) return { do: 'menu' }
  if (!hasNoModifier(key)) return null
  if (key.key === 'Enter' || key.key === 'F2') return { do: 'edit' }
  if (key.key === 'Delete' || (mac && key.key === 'Backspace')) return { do: 'delete' }
  if (letterOf(key) === 't') return { do: 'take' }
  if (letterOf(key) === 'h') return { do: 'convert' }
  if (arrowOf(key.key, direction) === 'forward' || key.key === 'ContextMenu' || letterOf(key) === 'm') {
    return { do: 'menu' }
  }
  return null
}

export function typingShortcut(key: Key, caret: CaretPosition, mac: boolean): TypingShortcut | null {
  if (isComposed(key)) return null
  if (key.key === 'Enter') {
    if (key.ctrlKey || key.metaKey) return { do: 'done-next' }
    if (caret.within) return { do: 'split' }
    return caret.atStart && !caret.empty ? { do: 'keep-above' } : { do: 'keep' }
  }
  if (key.key === 'Escape') return { do: 'stop' }
  const step = STEPS[key.key]
  if (step === 'up' || step === 'down') {
    if (key.altKey && hasMoveModifier(key, mac)) return { do: 'move', to: step }
    if (hasNoModifier(key) && (step === 'up' ? caret.onFirstLine : caret.onLastLine)) return { do: 'go', to: step }
    return null
  }
  if (key.key === 'Backspace' && hasNoModifier(key) && caret.atStart) {
    return { do: caret.empty ? 'delete-empty' : 'join' }
  }
  const command = undoShortcut(key)
  return command !== null && !caret.typed ? { do: command } : null
}

/**
 * Page-wide shortcuts. `inField`: focus is in a text field. `single`: shortcuts without a modifier key are enabled
 * (WCAG 2.1.4).
 */
export function pageShortcut(
  key: Key,
  at: { readonly inField: boolean; readonly single: boolean },
): PageShortcut | null {
  if (isComposed(key) || at.inField) return null
  const command = undoShortcut(key)
  if (command !== null) return command
  // Some keyboards need AltGr for `/` and `?`, which Windows reports as Ctrl and Alt.
  const isAltGr = (key.key === '/' || key.key === '?') && key.altKey
  if (!at.single || key.metaKey || ((key.ctrlKey || key.altKey) && !isAltGr)) return null
  const shortcuts: { readonly [key: string]: PageShortcut } = {
    n: 'add',
    '/': 'search',
    s: 'share',
    c: 'cluster',
    '?': 'keys',
  }
  return shortcuts[letterOf(key)] ?? null
}

/** Matches characters of a script other than Latin. */
const NON_LATIN = /[^\p{ASCII}\p{scx=Latin}\p{scx=Common}\p{scx=Inherited}]/u

/**
 * The letter that a key stands for in shortcuts. Latin layouts such as AZERTY and Dvorak use the typed character.
 * Layouts for other scripts use the key's physical position.
 */
export function letterOf({ key, code, shiftKey }: Pick<Key, 'key' | 'code' | 'shiftKey'>): string {
  // On Russian and Hebrew keyboards this position has a full stop or a comma.
  if (code === 'Slash' && (NON_LATIN.test(key) || key === '.' || key === ',')) return shiftKey ? '?' : '/'
  if (!NON_LATIN.test(key)) return key.toLowerCase()
  return code.startsWith('Key') ? code.slice('Key'.length).toLowerCase() : key
}

function hasMoveModifier(key: Key, mac: boolean): boolean {
  if (key.metaKey) return false
  if (key.altKey) return !key.ctrlKey && !key.shiftKey
  const arrow = key.key.startsWith('Arrow')
  return arrow && key.ctrlKey && key.shiftKey === mac
}

/** The keys that open the browser's Find, or repeat its last search. */
export function isFindShortcut(key: Key): boolean {
  return key.key === 'F3' || ((key.ctrlKey || key.metaKey) && !key.altKey && ['f', 'g'].includes(letterOf(key)))
}

export function undoShortcut(key: Key): 'undo' | 'redo' | null {
  if (key.altKey || !(key.ctrlKey || key.metaKey)) return null
  const letter = letterOf(key)
  if (letter === 'z') return key.shiftKey ? 'redo' : 'undo'
  return letter === 'y' && !key.shiftKey ? 'redo' : null
}

function hasNoModifier(key: Key): boolean {
  return !key.altKey && !key.ctrlKey && !key.metaKey && !key.shiftKey
}
