/**
 * The language of the page: the browser's, or the one that was chosen. Everything that reads a text in a component is drawn anew when it
 * changes. English is part of the page, the other languages are loaded when they are needed.
 */
import { read, write } from '../storage/web-storage.ts'
import { en, type Texts } from './en.ts'

/** Each language by its own name. */
export const LANGUAGES = { en: 'English', de: 'Deutsch', es: 'Español', fr: 'Français', ja: '日本語', ar: 'العربية' } as const
export type Code = keyof typeof LANGUAGES
export type Choice = Code | 'browser'

const LOADS: { readonly [code in Code]: () => Promise<Texts> } = {
  en: () => Promise.resolve(en),
  de: async () => (await import('./de.ts')).de,
  es: async () => (await import('./es.ts')).es,
  fr: async () => (await import('./fr.ts')).fr,
  ja: async () => (await import('./ja.ts')).ja,
  ar: async () => (await import('./ar.ts')).ar,
}

const RIGHT_TO_LEFT: ReadonlySet<Code> = new Set(['ar'])
const CHOICE = 'flotilla-language'

const isCode = (code: string | null | undefined): code is Code => code !== null && code !== undefined && Object.hasOwn(LANGUAGES, code)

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

  /** For the first picture of the page. Null if it can be drawn at once. */
  begin(): Promise<void> | null {
    const stored = read('localStorage', CHOICE)
    this.#choice = isCode(stored) ? stored : 'browser'
    return this.#wanted === 'en' ? null : this.#show()
  }

  async choose(choice: Choice): Promise<void> {
    this.#choice = choice
    write('localStorage', CHOICE, choice === 'browser' ? null : choice)
    await this.#show()
  }

  /** Of the languages that the browser asks for, the first one that the page has. */
  get #wanted(): Code {
    if (this.#choice !== 'browser') return this.#choice
    return navigator.languages.map((language) => language.toLowerCase().split('-')[0]).find(isCode) ?? 'en'
  }

  async #show(): Promise<void> {
    const code = this.#wanted
    // Without its file, the page stays in the language that it has.
    const texts = await LOADS[code]().catch(() => null)
    if (texts === null || code !== this.#wanted) return
    this.#texts = texts
    this.#code = code
    document.documentElement.lang = code
    document.documentElement.dir = this.direction
  }
}

export const language = new Language()

/**
 * The texts of one part. Each is read in the language that the page has then.
 * @__NO_SIDE_EFFECTS__
 */
export function textsOf<Part extends keyof Texts>(part: Part): Texts[Part] {
  return live(en[part], () => language.texts[part])
}

/** An object whose fields are those that `now` has when they are read. */
export function live<Part extends object>(english: Part, now: () => Part): Part {
  return new Proxy(english, { get: (_, key) => Reflect.get(now(), key) as unknown })
}
