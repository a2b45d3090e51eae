/**
 * The page's language: the user's choice, or else the browser's. Components that read a text re-render when the
 * language changes. English is bundled with the page; the other dictionaries load on demand.
 */
import { read, write } from '../storage/web-storage.ts'
import { browserLanguages, LANGUAGE_KEY } from './browser-languages.ts'
import { en, type Texts } from './en.ts'

/** Each language's native name. */
export const LANGUAGES = {
  en: 'English',
  de: 'Deutsch',
  es: 'Español',
  fr: 'Français',
  ja: '日本語',
  ar: 'العربية',
} as const
export type Code = keyof typeof LANGUAGES
export type Choice = Code | 'browser'

const LOADERS: { readonly [code in Code]: () => Promise<Texts> } = {
  en: () => Promise.resolve(en),
  de: async () => (await import('./de.ts')).de,
  es: async () => (await import('./es.ts')).es,
  fr: async () => (await import('./fr.ts')).fr,
  ja: async () => (await import('./ja.ts')).ja,
  ar: async () => (await import('./ar.ts')).ar,
}

const RIGHT_TO_LEFT: ReadonlySet<Code> = new Set(['ar'])

const isCode = (code: string | null | undefined): code is Code =>
  code !== null && code !== undefined && Object.hasOwn(LANGUAGES, code)

class Language {
  #texts = $state.raw<Texts>(en)
  #choice = $state.raw<Choice>('browser')
  #code = $state.raw<Code>('en')

  get texts(): Texts {
    return this.#texts
  }
  get choice(): Choice {
    return this.#choice
  }
  get code(): Code {
    return this.#code
  }
  get direction(): 'ltr' | 'rtl' {
    return RIGHT_TO_LEFT.has(this.#code) ? 'rtl' : 'ltr'
  }

  /** Loads the initial language before the first render. Returns null if no dictionary needs loading. */
  init(): Promise<void> | null {
    const stored = read('localStorage', LANGUAGE_KEY)
    this.#choice = isCode(stored) ? stored : 'browser'
    return this.#wanted === 'en' ? null : this.#load()
  }

  async choose(choice: Choice): Promise<void> {
    this.#choice = choice
    write('localStorage', LANGUAGE_KEY, choice === 'browser' ? null : choice)
    await this.#load()
  }

  /** The chosen language, or else the first of the browser's languages that has a dictionary. */
  get #wanted(): Code {
    if (this.#choice !== 'browser') return this.#choice
    const codes = browserLanguages().map((tag) => tag.split('-')[0])
    return codes.find(isCode) ?? 'en'
  }

  async #load(): Promise<void> {
    const code = this.#wanted
    // If the dictionary fails to load, the page stays in its current language.
    const texts = await LOADERS[code]().catch(() => null)
    if (texts === null || code !== this.#wanted) return
    this.#texts = texts
    this.#code = code
    document.documentElement.lang = code
    document.documentElement.dir = this.direction
  }
}

export const language = new Language()

/**
 * One section of the dictionary. Each property read uses the page's current language.
 * @__NO_SIDE_EFFECTS__
 */
export function textsOf<Part extends keyof Texts>(part: Part): Texts[Part] {
  return liveTexts(en[part], () => language.texts[part])
}

/** A proxy that reads each property from the object that `current` returns at that moment. */
export function liveTexts<Part extends object>(english: Part, current: () => Part): Part {
  return new Proxy(english, { get: (_, key) => Reflect.get(current(), key) as unknown })
}
