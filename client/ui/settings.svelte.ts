/** The user's settings for this browser: theme and single-key shortcuts. Stored in localStorage if possible. */
import { read, write } from '../storage/web-storage.ts'

export type Theme = 'system' | 'light' | 'dark'

const THEME = 'flotilla-theme'
const KEYS = 'flotilla-single-keys'

class Settings {
  #theme = $state<Theme>(themeFrom(read('localStorage', THEME)))
  #singleKeys = $state(read('localStorage', KEYS) !== 'off')

  constructor() {
    applyTheme(this.#theme)
  }

  get theme(): Theme {
    return this.#theme
  }
  set theme(theme: Theme) {
    this.#theme = theme
    write('localStorage', THEME, theme)
    applyTheme(theme)
  }

  get singleKeys(): boolean {
    return this.#singleKeys
  }
  set singleKeys(on: boolean) {
    this.#singleKeys = on
    write('localStorage', KEYS, on ? 'on' : 'off')
  }
}

function themeFrom(stored: string | null): Theme {
  return stored === 'light' || stored === 'dark' ? stored : 'system'
}

function applyTheme(theme: Theme): void {
  if (theme === 'system') delete document.documentElement.dataset['theme']
  else document.documentElement.dataset['theme'] = theme
}

export const settings = new Settings()
