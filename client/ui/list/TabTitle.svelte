<script lang="ts">
  /** The tab's title and favicon: the list's name, with marks for unseen additions and pending edits. */
  import type { View } from '../../view.ts'
  import { showFavicon } from '../browser/favicon.ts'
  import { sustained } from '../components/delayed.svelte.ts'
  import { GENERAL } from '../messages/general.ts'
  import HiddenTabAlerts from './HiddenTabAlerts.svelte'

  interface Props {
    view: View
    link: string
    name: string
    isPanelOpen: boolean
    hasPendingEdits: boolean
  }
  let { view, link, name, isPanelOpen, hasPendingEdits }: Props = $props()

  /**
   * Delayed, because most edits commit sooner and each would make the browser redraw the tab's title and favicon twice.
   */
  const isMarked = sustained(() => hasPendingEdits, 150)
  let unseenCount = $state(0)
  const marks = $derived((unseenCount > 0 ? `(${unseenCount}) ` : '') + (isMarked.on ? '• ' : ''))
  const title = $derived(marks + [name, isPanelOpen && GENERAL.cluster, GENERAL.app].filter(Boolean).join(' · '))

  $effect(() => showFavicon(isMarked.on))
  $effect(() => () => showFavicon(false))
</script>

<svelte:head>
  <title>{title}</title>
</svelte:head>
<HiddenTabAlerts {view} {link} {name} oncount={(count) => (unseenCount = count)} />
