<script lang="ts">
  /** The root component. It renders a screen and emits actions, and makes no decisions itself. */
  import type { Component } from 'svelte'
  import './flotilla.css'
  import { leaveToInputMethod } from './rows/composition.ts'
  import { releaseDrafts } from './list/stored-drafts.ts'
  import Front from './front/Front.svelte'
  import Lazy from './components/Lazy.svelte'
  import type { LazyParts, ListProps } from './components/lazy-parts.ts'
  import { ignoreStraySecondClicks } from './browser/double-click.ts'
  import { keepFocus } from './browser/focus-recovery.ts'
  import { updateBadge } from './browser/badge.ts'
  import { trackKeyboardHeight } from './browser/screen-keyboard.ts'
  import { tolerateTranslation } from './browser/translation.ts'
  import type { Screen, Action } from '../view.ts'

  interface Props {
    /** Null while there is nothing to show yet. */
    screen: Screen | null
    /** `link`: the share link of the list on whose page the action happened. */
    onaction: (action: Action, link?: string) => void
    parts: LazyParts
    /** Returns the list page component, which is loaded before any list screen is passed in. */
    listPage: () => Component<ListProps>
  }
  let { screen, onaction, parts, listPage }: Props = $props()

  /** Removes the loading placeholder in index.html. */
  $effect(() => {
    if (screen !== null) document.getElementById('opening')?.remove()
  })

  /** A second tab of a list first looks for the other one. The stored frame covers that moment, but no notice (K70). */
  const LOOKING_COVERED_MS = 1_500
  const isLooking = $derived(
    screen?.at === 'list' && screen.view.list.at === 'looking' && screen.view.notices.length === 0,
  )
  const isDrawn = $derived(screen !== null)
  $effect(() => {
    const remove = (): void => document.getElementById('last-frame')?.remove()
    if (isLooking) setTimeout(remove, LOOKING_COVERED_MS)
    else if (isDrawn) remove()
  })

  $effect(() => tolerateTranslation(document.body))
  $effect(keepFocus)
  $effect(ignoreStraySecondClicks)
  $effect(trackKeyboardHeight)
  // The badge outlasts the tab that set it.
  $effect(updateBadge)

  /** In an idle tab, a blinking caret uses as much power as everything else together. */
  const isIdle = $derived(screen?.at === 'list' && screen.view.clusterView.rests === true)
  $effect(() => document.body.style.setProperty('caret-animation', isIdle ? 'manual' : 'auto'))
</script>

<svelte:window onkeydowncapture={leaveToInputMethod} onpagehide={releaseDrafts} />

{#if screen?.at === 'front'}
  <Front {screen} {parts} {onaction} />
{:else if screen?.at === 'practice'}
  <Lazy load={parts.practice} props={{ scenario: screen.scenario, onaction }} />
{:else if screen !== null}
  {const ListPage = $derived(listPage())}
  {#key screen.link}<ListPage {screen} {onaction} {parts} />{/key}
{/if}
