import { describe, expect, test } from 'vitest'
import {
  pageShortcut,
  letterOf,
  itemShortcut,
  typingShortcut,
  type CaretPosition,
  type Key,
} from '../../client/ui/list/keys.ts'

/** Builds a key event from a combination such as "Ctrl+Shift+ArrowUp". */
function press(combination: string, isComposing = false): Key {
  const parts = combination.split('+')
  const key = parts.pop()!
  return {
    key: key === 'Space' ? ' ' : key,
    code: '',
    keyCode: 0,
    altKey: parts.includes('Alt'),
    ctrlKey: parts.includes('Ctrl'),
    metaKey: parts.includes('Meta'),
    shiftKey: parts.includes('Shift'),
    isComposing,
  }
}
const middle: CaretPosition = {
  atStart: false,
  within: false,
  onFirstLine: false,
  onLastLine: false,
  empty: false,
  typed: true,
}

describe('UI 7 keys on an item', () => {
  test.each([
    ['ArrowUp', { do: 'go', to: 'up' }],
    ['End', { do: 'go', to: 'end' }],
    ['Enter', { do: 'edit' }],
    ['F2', { do: 'edit' }],
    ['Alt+ArrowDown', { do: 'move', to: 'down' }],
    ['Ctrl+ArrowDown', { do: 'move', to: 'down' }],
    ['Alt+Home', { do: 'move', to: 'top' }],
    ['Delete', { do: 'delete' }],
    ['m', { do: 'menu' }],
    ['Shift+F10', { do: 'menu' }],
    ['ArrowRight', { do: 'menu' }],
    // Space belongs to the checkbox itself; letters do nothing.
    ['Space', null],
    ['x', null],
    ['Ctrl+Enter', null],
  ])('%s on a focused item maps to the expected action', (combination, act) => {
    expect(itemShortcut(press(combination), false)).toEqual(act)
  })

  test('on a Mac, Ctrl+Shift+Arrow moves an item and Ctrl+Arrow is left to the system', () => {
    expect(itemShortcut(press('Ctrl+Shift+ArrowUp'), true)).toEqual({ do: 'move', to: 'up' })
    expect(itemShortcut(press('Ctrl+ArrowUp'), true)).toBeNull()
  })
})

describe('UI 7 keys while typing', () => {
  test.each([
    ['Enter', middle, 'keep'],
    ['Enter', { ...middle, within: true }, 'split'],
    ['Enter', { ...middle, atStart: true }, 'keep-above'],
    ['Enter', { ...middle, atStart: true, empty: true }, 'keep'],
    ['Ctrl+Enter', middle, 'done-next'],
    ['Meta+Enter', middle, 'done-next'],
    ['Escape', middle, 'stop'],
    ['Alt+ArrowUp', middle, 'move'],
    ['ArrowUp', middle, null],
    ['ArrowUp', { ...middle, onFirstLine: true }, 'go'],
    ['ArrowDown', { ...middle, onFirstLine: true }, null],
    ['Backspace', middle, null],
    ['Backspace', { ...middle, atStart: true }, 'join'],
    ['Backspace', { ...middle, atStart: true, empty: true }, 'delete-empty'],
    // Typed text is undone by the field itself. Only with nothing typed does the key undo a command.
    ['Ctrl+z', middle, null],
    ['Ctrl+z', { ...middle, typed: false }, 'undo'],
    ['Meta+Shift+z', { ...middle, typed: false }, 'redo'],
  ])('%s while typing, with the caret %o, maps to the expected action', (combination, caret, act) => {
    expect(typingShortcut(press(combination), caret, false)?.do ?? null).toBe(act)
  })

  test('no key is handled during an IME composition', () => {
    for (const key of ['Enter', 'Escape', 'ArrowUp', 'Backspace']) {
      expect(
        typingShortcut(press(key, true), { ...middle, atStart: true, onFirstLine: true, empty: true }, false),
      ).toBeNull()
    }
    expect(itemShortcut(press('Enter', true), false)).toBeNull()
  })
})

describe('UI 7 keys anywhere', () => {
  test.each([
    ['n', 'add'],
    ['/', 'search'],
    ['s', 'share'],
    ['c', 'cluster'],
    ['Shift+?', 'keys'],
    ['Ctrl+z', 'undo'],
    ['Meta+Shift+z', 'redo'],
    ['Ctrl+s', null],
  ])('the global shortcut %s maps to the expected action', (combination, act) => {
    expect(pageShortcut(press(combination), { inField: false, single: true })).toBe(act)
  })

  test('single-key shortcuts work only outside text fields, and can be switched off', () => {
    expect(pageShortcut(press('n'), { inField: true, single: true })).toBeNull()
    expect(pageShortcut(press('n'), { inField: false, single: false })).toBeNull()
    expect(pageShortcut(press('Ctrl+z'), { inField: false, single: false })).toBe('undo')
  })
})

describe('UI 7 keyboard layouts', () => {
  test.each([
    ['Russian', 'я', 'KeyZ', 'z'],
    ['Russian', 'Н', 'KeyY', 'y'],
    ['Greek', 'σ', 'KeyS', 's'],
    ['Hebrew', 'ז', 'KeyZ', 'z'],
    ['Arabic', 'ئ', 'KeyZ', 'z'],
    ['Thai', 'ื', 'KeyN', 'n'],
    // On Latin layouts the typed letter counts, not the physical key.
    ['French', 'z', 'KeyW', 'z'],
    ['French', 'w', 'KeyZ', 'w'],
    ['Dvorak', 'z', 'Slash', 'z'],
    ['Bépo', 'à', 'KeyZ', 'à'],
  ])('on a %s layout, %s on the key %s counts as %s', (_, key, code, letter) => {
    expect(letterOf({ key, code, shiftKey: false })).toBe(letter)
  })

  test('undo and redo follow the physical key on non-Latin layouts, and the letter on Latin ones', () => {
    const at = { inField: false, single: false }
    expect(pageShortcut({ ...press('Ctrl+я'), code: 'KeyZ' }, at)).toBe('undo')
    expect(pageShortcut({ ...press('Meta+Shift+Я'), code: 'KeyZ' }, at)).toBe('redo')
    expect(pageShortcut({ ...press('Ctrl+н'), code: 'KeyY' }, at)).toBe('redo')
    expect(pageShortcut({ ...press('Ctrl+w'), code: 'KeyZ' }, at)).toBeNull()
    expect(typingShortcut({ ...press('Ctrl+я'), code: 'KeyZ' }, { ...middle, typed: false }, false)).toEqual({
      do: 'undo',
    })
  })

  test.each([
    ['German', 'Shift+/', 'Digit7', 'search'],
    ['German', 'Shift+?', 'Minus', 'keys'],
    ['Canadian, by AltGr', 'Ctrl+Alt+/', 'Slash', 'search'],
    ['Russian, as printed', 'Shift+/', 'Backslash', 'search'],
    ['Russian, in the usual place', '.', 'Slash', 'search'],
    ['Arabic', 'Shift+؟', 'Slash', 'keys'],
    ['any', 'Ctrl+/', 'Slash', null],
  ])('on layout %s, %s on the key %s maps to the expected shortcut', (_, combination, code, act) => {
    expect(pageShortcut({ ...press(combination), code }, { inField: false, single: true })).toBe(act)
  })

  test('an Enter with keyCode 229, which ends an IME composition, is not handled', () => {
    expect(typingShortcut({ ...press('Enter'), keyCode: 229 }, middle, false)).toBeNull()
  })
})
