/** Lazily loads the visualizer's dictionary for the page's language. */
import { language, liveTexts, type Code } from '../../i18n/language.svelte.ts'
import { en, type VisualizerTexts } from './en.ts'

const LOADERS: { readonly [code in Code]: () => Promise<VisualizerTexts> } = {
  en: () => Promise.resolve(en),
  de: async () => (await import('./de.ts')).de,
  es: async () => (await import('./es.ts')).es,
  fr: async () => (await import('./fr.ts')).fr,
  ja: async () => (await import('./ja.ts')).ja,
  ar: async () => (await import('./ar.ts')).ar,
}

let code: Code = 'en'
let texts = $state.raw<VisualizerTexts>(en)

/** Switches to the dictionary for `wanted`. Returns null if it is already active. */
export function loadVisualizerTexts(wanted: Code): Promise<void> | null {
  return wanted === code ? null : load(wanted)
}

async function load(wanted: Code): Promise<void> {
  // If the dictionary fails to load, keep the current language.
  const loaded = await LOADERS[wanted]().catch(() => null)
  if (loaded !== null && language.code === wanted) [code, texts] = [wanted, loaded]
}

/** One section of the dictionary. Its entries follow the current language. */
export function visualizerTexts<Part extends keyof VisualizerTexts>(part: Part): VisualizerTexts[Part] {
  return liveTexts(en[part], () => texts[part])
}
