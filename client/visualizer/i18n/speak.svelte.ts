/** Lazily loads the visualizer's dictionary for the page's language. */
import { language, live, type Code } from '../../i18n/language.svelte.ts'
import { en, type LabTexts } from './en.ts'

const LOADERS: { readonly [code in Code]: () => Promise<LabTexts> } = {
  en: () => Promise.resolve(en),
  de: async () => (await import('./de.ts')).de,
  es: async () => (await import('./es.ts')).es,
  fr: async () => (await import('./fr.ts')).fr,
  ja: async () => (await import('./ja.ts')).ja,
  ar: async () => (await import('./ar.ts')).ar,
}

let code: Code = 'en'
let texts = $state.raw<LabTexts>(en)

/** Switches to the dictionary for `wanted`. Returns null if it is already active. */
export function speak(wanted: Code): Promise<void> | null {
  return wanted === code ? null : load(wanted)
}

async function load(wanted: Code): Promise<void> {
  // If the dictionary fails to load, keep the current language.
  const loaded = await LOADERS[wanted]().catch(() => null)
  if (loaded !== null && language.code === wanted) [code, texts] = [wanted, loaded]
}

/** One section of the dictionary. Its entries follow the current language. */
export function labTexts<Part extends keyof LabTexts>(part: Part): LabTexts[Part] {
  return live(en[part], () => texts[part])
}
