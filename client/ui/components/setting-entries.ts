/** Settings entries shared by the front page's menu and the list menu. */
import type { MenuChoice, MenuEntry } from './Menu.svelte'
import { settings, type Theme } from '../settings.svelte.ts'
import { GENERAL } from '../messages/general.ts'

export function languageEntry(act: () => void): MenuEntry {
  return { is: 'act', label: `${GENERAL.language}…`, act }
}

export function themeEntry(): MenuEntry {
  const choice = (theme: Theme, label: string, icon: MenuChoice['icon']): MenuChoice => ({
    label,
    icon,
    chosen: settings.theme === theme,
    act: () => (settings.theme = theme),
  })
  const options = [
    choice('system', GENERAL.systemDefault, 'half'),
    choice('light', GENERAL.light, 'sun'),
    choice('dark', GENERAL.dark, 'moon'),
  ]
  return { is: 'choices', label: GENERAL.theme, options }
}
