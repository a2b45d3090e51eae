/** Settings entries shared by the front page's menu and the list menu. */
import type { MenuChoice, MenuEntry } from './Menu.svelte'
import { settings, type Theme } from '../settings.svelte.ts'
import { WORDS } from '../messages/general.ts'

export function languageEntry(act: () => void): MenuEntry {
  return { is: 'act', label: `${WORDS.language}…`, act }
}

export function themeEntry(): MenuEntry {
  const choice = (theme: Theme, label: string, icon: MenuChoice['icon']): MenuChoice => ({
    label,
    icon,
    chosen: settings.theme === theme,
    act: () => (settings.theme = theme),
  })
  const options = [choice('system', WORDS.asTheSystem, 'half'), choice('light', WORDS.light, 'sun'), choice('dark', WORDS.dark, 'moon')]
  return { is: 'choices', label: WORDS.theme, options }
}
