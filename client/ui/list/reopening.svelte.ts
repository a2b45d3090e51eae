/** Decides when a list's page restores and stores its place (K71), and when it stores and deletes its frame (K70). */
import { getContext, untrack } from 'svelte'
import { on } from 'svelte/events'
import { language } from '../../i18n/language.svelte.ts'
import { digestOf, forgetFrame, stampOf, storeFrame } from '../../storage/frames.ts'
import { beforeListCloses } from '../browser/closing-list.ts'
import { beforePageHide } from '../browser/page-hide.ts'
import { SHOWN_LIST, type ShownList } from '../components/shown-list.ts'
import type { Controls } from './controls.svelte.ts'
import type { Capture } from './frame-capture.ts'
import { LastPlace } from './last-place.ts'
import type { View } from '../../view.ts'

/** Loading the code that captures a frame must not compete with opening the list. */
const LOAD_AFTER_MS = 500
/** A hidden page stores its frame again once its list has not changed for this long. */
const STORE_AFTER_MS = 1_000

/** Call while the list's page initializes, after the effect that passes the view to `controls`. */
export function prepareReopening(controls: Controls, view: () => View): void {
  const shown = getContext<(() => ShownList | null) | undefined>(SHOWN_LIST)?.()
  if (shown == null) return
  const place = new LastPlace(shown.secret, controls)
  const at = $derived(view().list.at)
  const hasList = $derived(at === 'here' || at === 'stopped')
  let scroll: (() => void) | null = null
  $effect.pre(() => {
    scroll = hasList ? untrack(() => place.restore()) : null
  })
  $effect(() => {
    if (!hasList) return undefined
    untrack(() => scroll?.())
    return on(window, 'scroll', () => place.measure())
  })
  // A guest must leave nothing of the list behind.
  const frame = shown.isGuest ? null : keepFrame(shown, controls, view, place)
  const store = (): void => {
    if (hasList) place.store()
    frame?.store()
  }
  $effect(() => beforePageHide(store))
  $effect(() => beforeListCloses(store))
  // A phone's tab often ends without `pagehide`.
  $effect(() => on(document, 'visibilitychange', () => document.hidden && store()))
}

function keepFrame({ room, secret }: ShownList, controls: Controls, view: () => View, place: LastPlace) {
  let capture: Capture | null = null
  const list = $derived(view().list)
  const at = $derived(list.at)
  const name = $derived('name' in list ? list.name : null)
  const store = (): void => {
    if (capture === null || list.at !== 'here') return
    const isPlain = controls.search === null && view().replacement?.isUnderWay !== true
    const frame = isPlain ? capture(controls.visible, place.store()) : null
    if (frame === null) forgetFrame(secret)
    else storeFrame(secret, { ...frame, room, stamp: stampOf(language.choice), digest: digestOf(list) })
  }
  $effect(() => {
    const load = async (): Promise<void> => {
      capture = await (await import('./frame-capture.ts')).loadCapture()
      if (isMounted && document.hidden) store()
    }
    let isMounted = true
    // The next opening is then only slower.
    const timer = setTimeout(() => void load().catch(() => {}), LOAD_AFTER_MS)
    return () => {
      isMounted = false
      clearTimeout(timer)
    }
  })
  let wasHere = false
  $effect(() => {
    // oxlint-disable-next-line typescript/no-meaningless-void-operator -- reading the state subscribes to it
    void [controls.visible, name]
    // Another tab could show the outdated frame, and so could the next page if this one is killed.
    if (wasHere || at === 'waiting' || at === 'stopped') forgetFrame(secret)
    wasHere = at === 'here'
    if (!document.hidden) return undefined
    const timer = setTimeout(store, STORE_AFTER_MS)
    return () => clearTimeout(timer)
  })
  return { store }
}
