<script lang="ts">
  /** While the tab is hidden, counts what others added, for the title and the app's badge, and notifies a user who has asked for that. */
  import { untrack } from 'svelte'
  import type { Item, View } from '../../view.ts'
  import { showNotification } from '../browser/notification.ts'
  import { GENERAL } from '../messages/general.ts'
  import { settings } from '../settings.svelte.ts'
  import { UnseenAdditions } from './unseen-additions.ts'

  interface Props {
    view: View
    name: string
    oncount: (count: number) => void
  }
  let { view, name, oncount }: Props = $props()

  const NAMED_MAX = 10
  const additions = new UnseenAdditions()
  let isHidden = $state(document.hidden)
  let unseen = $derived(additions.update(view, isHidden))
  let count = $derived(unseen.length)
  let isAnyUnseen = $derived(count > 0)
  let notified: ReadonlySet<string> = new Set()
  let notification: Promise<() => void> | null = null

  function notify(items: readonly Item[]): void {
    const isNew = items.some(({ id }) => !notified.has(id))
    notified = new Set(items.map(({ id }) => id))
    if (!isNew || !settings.notifies) return
    const texts = items.slice(-NAMED_MAX).map(({ text }) => text)
    notification = showNotification(name || GENERAL.app, [GENERAL.newItems(items.length), ...texts].join('\n'))
  }

  // Browsers reject both calls for a page that is not installed as an app.
  const ignore = (): void => {}
  $effect(() => {
    oncount(count)
    if (count > 0 && 'setAppBadge' in navigator) navigator.setAppBadge(count).catch(ignore)
  })
  $effect(() => {
    const items = unseen
    untrack(() => notify(items))
  })
  $effect(() => {
    if (!isAnyUnseen) return
    return () => {
      if ('clearAppBadge' in navigator) navigator.clearAppBadge().catch(ignore)
      notification?.then((close) => close(), ignore)
    }
  })
</script>

<svelte:document onvisibilitychange={() => (isHidden = document.hidden)} />
