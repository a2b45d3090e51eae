<script lang="ts">
  /** The whole page. It draws a screen and emits wishes, and decides nothing itself (types in view.ts). */
  import type { Component } from 'svelte'
  import './flotilla.css'
  import { leaveToInputMethod } from './rows/composition.ts'
  import { leaveTyped } from './list/drafts.svelte.ts'
  import Front from './front/Front.svelte'
  import Later from './components/Lazy.svelte'
  import type { LaterParts, ListProps } from './components/lazy-parts.ts'
  import { keepFocus } from './browser/kept-focus.ts'
  import { bearTranslation } from './browser/translation.ts'
  import type { Screen, Action } from '../view.ts'

  interface Props {
    /** Null while there is nothing to show yet. */
    screen: Screen | null
    /** `link`: of the list on whose page the user acted. */
    onaction: (action: Action, link?: string) => void
    parts: LaterParts
    /** Loaded before there is a list to show. */
    listPage: () => Component<ListProps>
  }
  let { screen, onaction, parts, listPage }: Props = $props()

  /** The picture in index.html, shown while the page loads. */
  $effect(() => {
    if (screen !== null) document.getElementById('opening')?.remove()
  })

  $effect(() => bearTranslation(document.body))
  $effect(keepFocus)

  /** A blinking caret takes as much power as all else in a tab at rest. */
  const rests = $derived(screen?.at === 'list' && screen.view.fleet.rests === true)
  $effect(() => document.body.style.setProperty('caret-animation', rests ? 'manual' : 'auto'))
</script>

<svelte:window onkeydowncapture={leaveToInputMethod} onpagehide={leaveTyped} />

{#if screen?.at === 'front'}
  <Front {screen} {parts} {onaction} />
{:else if screen?.at === 'practice'}
  <Later load={parts.practice} props={{ scenario: screen.scenario, onaction }} />
{:else if screen !== null}
  {@const ListPage = listPage()}
  {#key screen.link}<ListPage {screen} {onaction} {parts} />{/key}
{/if}
