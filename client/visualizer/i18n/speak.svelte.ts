/** The viewer's texts in the language of the page. They are loaded together with the viewer. */
import { language, live, type Code } from '../../i18n/language.svelte.ts'
import { en, type LabTexts } from './en.ts'

const LOADS: { readonly [code in Code]: () => Promise<LabTexts> } = {
  en: () => Promise.resolve(en),
  de: async () => (await import('./de.ts')).de,
  es: async () => (await import('./es.ts')).es,
  fr: async () => (await import('./fr.ts')).fr,
  ja: async () => (await import('./ja.ts')).ja,
  ar: async () => (await import('./ar.ts')).ar,
}

let code: Code = 'en'
let texts = $state.raw<LabTexts>(en)

/** Null if the texts are there. */
export function speak(wanted: Code): Promise<void> | null {
  return wanted === code ? null : load(wanted)
}

async function load(wanted: Code): Promise<void> {
  // Without its file, the viewer stays in the language that it has.
  const loaded = await LOADS[wanted]().catch(() => null)
  if (loaded !== null && language.code === wanted) [code, texts] = [wanted, loaded]
}

/** The texts of one part, each in the current language. */
export function labTexts<Part extends keyof LabTexts>(part: Part): LabTexts[Part] {
  return live(en[part], () => texts[part])
}
