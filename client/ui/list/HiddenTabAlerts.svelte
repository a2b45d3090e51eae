<script lang="ts">
  /**
   * While no tab shows the list, counts what others added, for the title and the app's badge, and notifies if the user
   * wants that.
   */
  import { untrack } from 'svelte'
  import type { Item, View } from '../../view.ts'
  import { keyOf } from '../../storage/web-storage.ts'
  import { addToBadge, alertsLock } from '../browser/badge.ts'
  import { ListNotification } from '../browser/notification.ts'
  import { SiblingTabs } from '../browser/sibling-tabs.svelte.ts'
  import { GENERAL } from '../messages/general.ts'
  import { settings } from '../settings.svelte.ts'
  import { showUnlessPushed } from './push-fallback.ts'
  import { UnseenAdditions } from './unseen-additions.ts'

  interface Props {
    view: View
    link: string
    name: string
    oncount: (count: number) => void
  }
  let { view, link, name, oncount }: Props = $props()

  const NAMED_MAX = 10
  const list = keyOf(untrack(() => link))
  const tabs = new SiblingTabs(list)
  const notification = new ListNotification(alertsLock(list))
  const additions = new UnseenAdditions()
  let isHidden = $state(document.hidden)
  /** A page that holds locks cannot enter the back-forward cache. */
  let hasLeft = $state(false)
  let unseen = $derived(additions.update(view, isHidden && !tabs.isAnotherVisible))
  let count = $derived(unseen.length)
  let isAnyUnseen = $derived(count > 0)
  let notified: ReadonlySet<string> = new Set()
  let cancelFallback: (() => void) | undefined

  function notify(items: readonly Item[]): void {
    const isNew = items.some(({ id }) => !notified.has(id))
    notified = new Set(items.map(({ id }) => id))
    if (!isNew || !tabs.isNotifier || !settings.notifies) return
    const texts = items.slice(-NAMED_MAX).map(({ text }) => text)
    const show = (): void =>
      notification.show(name || GENERAL.app, [GENERAL.newItems(items.length), ...texts].join('\n'))
    const { push } = view
    if (push?.isOn !== true || push.problem !== null) return show()
    cancelFallback?.()
    cancelFallback = showUnlessPushed(push.hasNotified, () => isAnyUnseen && show())
  }

  $effect(() => () => cancelFallback?.())
  $effect(() => (hasLeft ? undefined : untrack(() => tabs.join())))
  $effect(() => {
    if (isHidden || hasLeft) return
    notification.close()
    return tabs.show()
  })
  $effect(() => {
    oncount(count)
    return isAnyUnseen && tabs.isNotifier ? addToBadge(list, count) : undefined
  })
  $effect(() => {
    const items = unseen
    untrack(() => notify(items))
  })
  $effect(() => (isAnyUnseen && tabs.isNotifier ? () => notification.close() : undefined))
</script>

<svelte:window onpagehide={() => (hasLeft = true)} onpageshow={() => (hasLeft = false)} />
<svelte:document onvisibilitychange={() => (isHidden = document.hidden)} />
