/** The script with which a page turns away a browser that cannot run it. */
import type { Plugin } from 'vite'
import { TOO_OLD } from '../client/i18n/too-old.ts'
import { OLDEST_BROWSERS } from '../shared/browsers.ts'

const { safari, chrome, firefox } = OLDEST_BROWSERS
const VERSIONS = {
  safari: `Safari\u00a0${safari}`,
  ios: `iOS\u00a0${safari}`,
  chrome: `Chrome\u00a0${chrome}`,
  firefox: `Firefox\u00a0${firefox}`,
}

/** The markup of the message, by language. */
const MESSAGES = Object.fromEntries(
  Object.entries(TOO_OLD).map(([code, { title, text, dir = 'ltr' }]) => {
    const named = text.replaceAll(/\{(\w+)\}/g, (_, browser: keyof typeof VERSIONS) => VERSIONS[browser])
    return [code, `<main lang=${code} dir=${dir}><h1>${title}</h1><p>${named}</p></main>`]
  }),
)
const HEAD = [
  '<title>Flotilla</title>',
  '<meta name=viewport content="width=device-width">',
  '<meta name=color-scheme content="light dark">',
  '<link rel=icon href=data:,>',
].join('')
/** Set by script, because a browser without `style-src-attr` applies `style-src` to style attributes, and drops them. */
const STYLE = 'max-width:36em;margin:auto;padding:1em;font:1.125em/1.5 sans-serif'

/*
 * A classic script in ES5, because an old browser may be unable to parse the modules. It tests the two features that
 * arrived last: lookbehind (Safari 16.4) and `toSorted` (Chrome 110, Firefox 115). The page works without storage, locks,
 * WebRTC and service workers, so it must not ask for those.
 *
 * It chooses the language as `client/i18n/language.svelte.ts` does. `<plaintext>` makes the parser treat the rest of the
 * page as text, so no other script runs: nothing connects, and nothing is stored.
 */
const CHECK = `
      try {
        new RegExp('(?<=a)').test([].toSorted())
      } catch (tooOld) {
        (function (messages) {
          var wanted = [].concat(navigator.languages || navigator.language, 'en')
          try { wanted.unshift(localStorage.getItem('flotilla-language')) } catch (blocked) {}
          var code = wanted
            .map(function (tag) { return String(tag).toLowerCase().split(/[^a-z]/)[0] })
            .filter(function (code) { return messages.hasOwnProperty(code) })[0]
          document.write('${HEAD}' + messages[code] + '<plaintext hidden>')
          document.body.style.cssText = '${STYLE}'
        })(${JSON.stringify(MESSAGES)})
      }
    `
const CHARSET = /<meta charset="utf-8" \/>/

/** Inserts the check before every other script of the page. Throws if the page declares no charset. */
export function withBrowserCheck(html: string): string {
  if (!CHARSET.test(html)) throw new Error('The browser check needs <meta charset="utf-8" /> to follow.')
  return html.replace(CHARSET, (charset) => `${charset}\n    <script>${CHECK}</script>`)
}

/** A Vite plugin that adds the check to index.html. */
export function browserCheck(): Plugin {
  return { name: 'browser-check', transformIndexHtml: { order: 'post', handler: withBrowserCheck } }
}
