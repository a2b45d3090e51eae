/**
 * What a browser that cannot run the page shows. Such a browser cannot load a dictionary either, so the build copies
 * all of these into the HTML. Each `{name}` becomes the oldest supported version of that browser.
 */
import type { Code } from './language.svelte.ts'

export const TOO_OLD: {
  readonly [code in Code]: { readonly title: string; readonly text: string; readonly dir?: 'rtl' }
} = {
  en: {
    title: 'This browser is too old',
    text: 'Flotilla needs at least {safari}, {chrome} or {firefox}. On an iPhone or iPad, every browser needs {ios}. Install an update, or open this link in another browser.',
  },
  de: {
    title: 'Dieser Browser ist zu alt',
    text: 'Flotilla braucht mindestens {safari}, {chrome} oder {firefox}. Auf einem iPhone oder iPad braucht jeder Browser {ios}. Installiere ein Update oder öffne diesen Link in einem anderen Browser.',
  },
  es: {
    title: 'Este navegador es demasiado antiguo',
    text: 'Flotilla necesita como mínimo {safari}, {chrome} o {firefox}. En un iPhone o iPad, todos los navegadores necesitan {ios}. Instala una actualización o abre este enlace en otro navegador.',
  },
  fr: {
    title: 'Ce navigateur est trop ancien',
    text: 'Flotilla nécessite au moins {safari}, {chrome} ou {firefox}. Sur un iPhone ou un iPad, tous les navigateurs nécessitent {ios}. Installez une mise à jour ou ouvrez ce lien dans un autre navigateur.',
  },
  ja: {
    title: 'このブラウザは古すぎます',
    text: 'Flotilla には {safari}、{chrome}、{firefox} 以降のいずれかが必要です。iPhone と iPad では、どのブラウザでも {ios} 以降が必要です。アップデートするか、このリンクを別のブラウザで開いてください。',
  },
  ar: {
    title: 'هذا المتصفح قديم جدًا',
    text: 'يحتاج Flotilla إلى {safari} أو {chrome} أو {firefox} على الأقل. وعلى iPhone أو iPad يحتاج كل متصفح إلى {ios}. يُرجى تثبيت تحديث أو فتح هذا الرابط في متصفح آخر.',
    dir: 'rtl',
  },
}
