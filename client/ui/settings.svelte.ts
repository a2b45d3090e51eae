/**
 * The user's settings for this browser: theme, single-key shortcuts, wake lock and notifications. Stored in
 * localStorage if possible.
 */
import { read, write } from '../storage/web-storage.ts'

export type Theme = 'system' | 'light' | 'dark'

const THEME = 'flotilla-theme'
const KEYS = 'flotilla-single-keys'
const SCREEN_ON = 'flotilla-screen-on'
const NOTIFICATIONS = 'flotilla-notifications'

class Settings {
  #theme = $state<Theme>(themeFrom(read('localStorage', THEME)))
  #singleKeys = $state(read('localStorage', KEYS) !== 'off')
  #keepsScreenOn = $state(read('localStorage', SCREEN_ON) === 'on')
  #notifies = $state(read('localStorage', NOTIFICATIONS) === 'on')

  constructor() {
    applyTheme(this.#theme)
    // The tab that notifies need not be the one in which the user changed the setting.
    window.addEventListener('storage', ({ key, newValue }) => {
      if (key === NOTIFICATIONS) this.#notifies = newValue === 'on'
    })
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

  get keepsScreenOn(): boolean {
    return this.#keepsScreenOn && 'wakeLock' in navigator
  }
  set keepsScreenOn(on: boolean) {
    this.#keepsScreenOn = on
    write('localStorage', SCREEN_ON, on ? 'on' : 'off')
  }

  /** False again if the user withdraws the browser's permission. */
  get notifies(): boolean {
    return this.#notifies && 'Notification' in window && Notification.permission === 'granted'
  }
  set notifies(on: boolean) {
    this.#notifies = on
    write('localStorage', NOTIFICATIONS, on ? 'on' : 'off')
  }
}

function themeFrom(stored: string | null): Theme {
  return stored === 'light' || stored === 'dark' ? stored : 'system'
}

function applyTheme(theme: Theme): void {
  if (theme === 'system') delete document.documentElement.dataset['theme']
  else document.documentElement.dataset['theme'] = theme
  // These colour the status bar.
  for (const meta of document.querySelectorAll<HTMLMetaElement>('meta[data-for]')) {
    const own = meta.dataset['for']
    meta.media = theme === 'system' ? `(prefers-color-scheme: ${own})` : theme === own ? 'all' : 'not all'
  }
}

export const settings = new Settings()
