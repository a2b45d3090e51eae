/** The content of the keyboard shortcuts sheet, grouped by where each shortcut works. */
import { KEYS } from './keys.ts'

interface ShortcutGroup {
  readonly title: string
  readonly keys: readonly (readonly [what: string, ...keys: string[]])[]
}

export function shortcutGroups(): readonly ShortcutGroup[] {
  return [
    {
      title: KEYS.item,
      keys: [
        [KEYS.upAndDown, '↑', '↓'],
        [KEYS.edit, 'Enter'],
        [KEYS.doneOrNot, 'Space'],
        [KEYS.move, 'Alt', '↑', '↓'],
        [KEYS.toTopOrEnd, 'Alt', 'Home', 'End'],
        [KEYS.take, 'T'],
        [KEYS.convert, 'H'],
        [KEYS.fold, 'Space'],
        [KEYS.delete, 'Del'],
        [KEYS.actions, 'M'],
      ],
    },
    {
      title: KEYS.typing,
      keys: [
        [KEYS.newLine, 'Enter'],
        [KEYS.stop, 'Esc'],
        [KEYS.doneOrNot, 'Ctrl', 'Enter'],
        [KEYS.line, '↑', '↓'],
        [KEYS.move, 'Alt', '↑', '↓'],
        [KEYS.join, 'Backspace'],
        [KEYS.paste, 'Ctrl', 'V'],
      ],
    },
    {
      title: KEYS.anywhere,
      keys: [
        [KEYS.add, 'N'],
        [KEYS.search, '/'],
        [KEYS.undo, 'Ctrl', 'Z'],
        [KEYS.redo, 'Ctrl', 'Shift', 'Z'],
        [KEYS.share, 'S'],
        [KEYS.cluster, 'C'],
        [KEYS.sheet, '?'],
      ],
    },
  ]
}
