<script lang="ts">
  /**
   * Binds a list's page to the list for which it was created. Its timers, blur handlers and teardown can run after the address has changed.
   * They still see their own list, and their actions name it.
   */
  import { untrack, type Component } from 'svelte'
  import type { LaterParts, ListProps } from '../parts/later-parts.ts'
  import type { ListScreen, Screen, Wish } from '../view.ts'

  interface Props {
    ListPage: Component<ListProps>
    /** A list's screen at first. */
    screen: Screen | null
    onwish: (wish: Wish, link: string) => void
    parts: LaterParts
  }
  let { ListPage, screen, onwish, parts }: Props = $props()

  let last = untrack(() => screen) as ListScreen
  const { link } = last

  function ownScreen(): ListScreen {
    if (screen?.at === 'list' && screen.link === link) last = screen
    return last
  }
</script>

<ListPage screen={ownScreen()} onwish={(wish) => onwish(wish, link)} {parts} />
