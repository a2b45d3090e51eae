<script lang="ts">
  /** The open menu on a list page: the list menu, one of its submenus, or an item's menu. */
  import type { Controls } from './controls.svelte.ts'
  import Menu, { type MenuEntry } from '../components/Menu.svelte'
  import { itemMenu, listMenu, moreMenu, settingsMenu } from '../components/menus.ts'
  import type { Item, View } from '../../view.ts'
  import { GENERAL } from '../messages/general.ts'
  import { isolate } from '../messages/user-text.ts'

  interface Props {
    of: 'list' | 'more' | 'settings' | Item
    opener: HTMLElement
    view: View
    controls: Controls
    onsearch: () => void
    onrename: () => void
    /** Replaces this menu with a submenu. */
    onnext: (menu: { readonly of: 'more' | 'settings'; readonly opener: HTMLElement }) => void
    onclose: () => void
  }
  let { of, opener, view, controls, onsearch, onrename, onnext, onclose }: Props = $props()

  const LABELS = $derived({ list: GENERAL.listMenu, more: GENERAL.more, settings: GENERAL.settings })
  let entries = $derived.by((): readonly MenuEntry[] => {
    if (of === 'settings') return settingsMenu(view, controls)
    if (of === 'more') return moreMenu(view, controls, onrename)
    if (of !== 'list') return itemMenu(of, controls, view)
    // Closing this menu clears `opener`.
    const from = opener
    const next = (of: 'more' | 'settings') => () => onnext({ of, opener: from })
    return listMenu(view, controls, { search: onsearch, more: next('more'), settings: next('settings') })
  })
</script>

<Menu
  label={typeof of === 'string' ? LABELS[of] : isolate(of.text)}
  isNamed={typeof of !== 'string'}
  {entries}
  {opener}
  {onclose}
/>
