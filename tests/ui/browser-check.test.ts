/** The inline script that turns away old browsers, run against a stub of the page. */
import { runInNewContext } from 'node:vm'
import { parse } from 'acorn'
import { expect, test } from 'vitest'
import { TOO_OLD } from '../../client/i18n/too-old.ts'
import { withBrowserCheck } from '../../scripts/browser-check.ts'

const SCRIPT = /<script>([^]*?)<\/script>/.exec(withBrowserCheck('<meta charset="utf-8" />'))![1]!
const WITHOUT_TO_SORTED = 'delete Array.prototype.toSorted'
const WITHOUT_LOOKBEHIND = `RegExp = function (source) { if (source.includes('(?<')) throw new SyntaxError(source) }`

/** What the script writes into the page. Without `globals`, the browser has no storage, locks, WebRTC or workers. */
function written(setup: string, globals: object = {}): string {
  let html = ''
  const document = { write: (text: string) => (html += text), body: { style: {} } }
  runInNewContext(`${setup};${SCRIPT}`, { document, navigator: { languages: ['en-US'] }, ...globals })
  return html.replaceAll('\u00a0', ' ')
}

test('the browser check is written in ES5', () => {
  expect(() => parse(SCRIPT, { ecmaVersion: 5 })).not.toThrow()
})

test('the browser check accepts a current browser that has no storage, locks, WebRTC or service worker', () => {
  expect(written('')).toBe('')
})

test.each([
  ['toSorted, like Firefox 114', WITHOUT_TO_SORTED],
  ['lookbehind, like Safari 16.3', WITHOUT_LOOKBEHIND],
])('the browser check turns away a browser without %s', (_, setup) => {
  expect(written(setup)).toContain('This browser is too old')
})

test.each(Object.keys(TOO_OLD))('the message for an old browser names every version in the language %s', (code) => {
  const html = written(WITHOUT_TO_SORTED, { navigator: { languages: [code] } })
  expect(html).toContain(`lang=${code} dir=${code === 'ar' ? 'rtl' : 'ltr'}`)
  for (const version of ['Safari 16.4', 'iOS 16.4', 'Chrome 111', 'Firefox 115']) expect(html).toContain(version)
})

test.each([
  ['the first of its languages that the page has', { languages: ['pt-BR', 'DE-at', 'fr'] }, null, 'de'],
  ['English if the page has none of its languages', { languages: ['pt', 'constructor'] }, null, 'en'],
  ['the language of a malformed tag', { languages: ['de_DE@euro'] }, null, 'de'],
  ['its only language if it has no list of languages', { language: 'es-MX' }, null, 'es'],
  ['the language that its user chose on the page', { languages: ['de'] }, 'ja', 'ja'],
])('an old browser gets the message in %s', (_, navigator, chosen, code) => {
  const localStorage = { getItem: (key: string) => (key === 'flotilla-language' ? chosen : null) }
  expect(written(WITHOUT_TO_SORTED, { navigator, localStorage })).toContain(`lang=${code} `)
})
