/**
 * The gallery: the page without a cluster. `?state=<name>` shows a state, and `?many=5000` a long list. `?agree=800`
 * sets the ms until an edit is agreed, and `?seen=90000` the ms since the user last saw the list.
 */
import { mount } from 'svelte'
import type { FakeList } from './fake-list.ts'
import Gallery from './Gallery.svelte'
import { RECOVERY_SCREENS } from './recovery.ts'
import { keyOf } from '../../../client/storage/web-storage.ts'
import { language } from '../../../client/i18n/language.svelte.ts'
import { LINK, many, SCREENS as OTHERS } from './screens.ts'

const SCREENS: typeof OTHERS = { ...OTHERS, ...RECOVERY_SCREENS }

declare global {
  interface Window {
    fake: FakeList
    screens: typeof SCREENS
  }
}

const params = new URLSearchParams(location.search)
const state = params.get('state') ?? 'list'
const count = params.get('many')
const agree = params.get('agree')
const screen = count === null ? SCREENS[state]?.() : many(Number(count))
if (screen === undefined) throw new Error(`No such state: ${state}. There are ${Object.keys(SCREENS).join(', ')}.`)

window.screens = SCREENS
const seen = params.get('seen')
if (seen !== null) localStorage.setItem(`flotilla-seen:${keyOf(LINK)}`, String(Date.now() - Number(seen)))
const props = {
  first: screen,
  agreeAfter: agree === null ? 400 : agree === 'never' ? Infinity : Number(agree),
  onfake: (fake: FakeList) => (window.fake = fake),
}
void Promise.resolve(language.init()).then(() => mount(Gallery, { target: document.querySelector('#page')!, props }))
