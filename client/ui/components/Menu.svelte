<script module lang="ts">
  import type { IconName } from './Icon.svelte'

  export type MenuEntry =
    | {
        readonly is: 'act'
        readonly label: string
        readonly act: () => void
        readonly off?: boolean
        readonly keys?: string
        readonly tone?: 'trouble'
      }
    | { readonly is: 'choice'; readonly label: string; readonly act: () => void; readonly chosen: boolean }
    | { readonly is: 'choices'; readonly label: string; readonly options: readonly MenuChoice[] }
    | { readonly is: 'switch'; readonly label: string; readonly act: () => void; readonly chosen: boolean }
    | { readonly is: 'text'; readonly label: string }
    | { readonly is: 'line' }

  /** One option in a row of mutually exclusive icon buttons. */
  export interface MenuChoice {
    readonly label: string
    readonly icon: IconName
    readonly act: () => void
    readonly chosen: boolean
  }
</script>

<script lang="ts">
  /**
   * A popup menu next to its opener, or at the bottom on a phone. Arrow keys navigate, Esc or an outside click closes
   * it, and focus returns to the opener.
   */
  import { untrack } from 'svelte'
  import Icon from './Icon.svelte'
  import { arrowOf } from '../browser/arrow-keys.ts'
  import { keyLabel } from '../messages/keys.ts'
  import { isMac } from '../browser/clipboard-and-files.ts'
  import { rememberFocus } from '../browser/focus-recovery.ts'
  import { hasPopovers } from '../browser/popovers.ts'
  import { language } from '../../i18n/language.svelte.ts'
  import UserText from './UserText.svelte'

  interface Props {
    label: string
    /** `label` names an item or list. It is displayed on phones, where the menu covers that item or list. */
    isNamed?: boolean
    entries: readonly MenuEntry[]
    opener: HTMLElement
    onclose: () => void
  }
  let { label, isNamed = false, entries, opener, onclose }: Props = $props()

  const id = $props.id()
  const GAP = 4
  /** The `toggle` event for closing fires asynchronously, possibly after another menu has opened. */
  let isDestroyed = false
  const restoreFocus = rememberFocus(untrack(() => opener))

  function open(menu: HTMLElement): () => void {
    // If the polyfill could not be loaded, the menu still works, but an outside click does not close it.
    if (hasPopovers()) menu.showPopover()
    place(menu)
    items(menu)[0]?.focus({ preventScroll: true })
    return () => {
      isDestroyed = true
      if (hasPopovers() && menu.matches(':popover-open')) menu.hidePopover()
    }
  }

  function place(menu: HTMLElement): void {
    const from = opener.getBoundingClientRect()
    const box = { width: menu.offsetWidth, height: menu.offsetHeight }
    const below = from.bottom + GAP + box.height <= window.innerHeight || from.top - GAP - box.height < 0
    const top = below ? from.bottom + GAP : from.top - GAP - box.height
    menu.style.setProperty('--top', `${Math.max(8, Math.min(top, window.innerHeight - box.height - 8))}px`)
    // Opens leftwards if the opener is in the right half of the window.
    const left = from.left > window.innerWidth / 2 ? from.right - box.width : from.left
    menu.style.setProperty('--left', `${Math.max(8, Math.min(left, window.innerWidth - box.width - 8))}px`)
  }

  function items(menu: Element): readonly HTMLElement[] {
    return [...menu.querySelectorAll<HTMLElement>('[role^=menuitem]:not([aria-disabled=true])')]
  }

  function onkeydown(event: KeyboardEvent & { currentTarget: HTMLElement }): void {
    const all = items(event.currentTarget)
    const at = all.indexOf(document.activeElement as HTMLElement)
    const isInRow = document.activeElement?.parentElement?.matches('.choices') === true
    const arrow = arrowOf(event.key, language.direction)
    const steps: Readonly<Record<string, number>> = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: -1 }
    const to = arrow !== null && isInRow ? at + (arrow === 'forward' ? 1 : -1) : steps[event.key]
    if (to !== undefined) {
      event.preventDefault()
      all.at(to % all.length)?.focus()
    } else if (event.key === 'Tab') {
      event.preventDefault()
      close()
    } else if (event.key === 'Escape' || arrow === 'back') {
      event.preventDefault()
      close()
    }
    event.stopPropagation()
  }

  function close(): void {
    onclose()
    restoreFocus()
  }

  /** An outside click closed the menu. It may have focused something else. */
  function ontoggle({ newState, currentTarget }: ToggleEvent & { currentTarget: HTMLElement }): void {
    if (newState !== 'closed' || isDestroyed) return
    if (currentTarget.contains(document.activeElement)) close()
    else onclose()
  }

  function choose(entry: MenuEntry | MenuChoice): void {
    if (!('act' in entry) || ('off' in entry && entry.off === true)) return
    const { act } = entry
    // Return the focus first, because the chosen action may move it.
    close()
    act()
  }
</script>

<div class="menu" popover="auto" role="menu" tabindex="-1" aria-labelledby={id} {onkeydown} {ontoggle} {@attach open}>
  <span {id} class={['name', { narrow: isNamed }]} hidden={!isNamed}><UserText text={label} /></span>
  {#each entries as entry, i (i)}
    {#if entry.is === 'line'}
      <div class="line" role="separator"></div>
    {:else if entry.is === 'choices'}
      <div class="choices" role="group" aria-label={entry.label}>
        <span aria-hidden="true">{entry.label}</span>
        {#each entry.options as option (option.label)}
          <button
            type="button"
            role="menuitemradio"
            aria-checked={option.chosen}
            aria-label={option.label}
            title={option.label}
            tabindex="-1"
            onclick={() => choose(option)}
          >
            <Icon name={option.icon} size={16} />
          </button>
        {/each}
      </div>
    {:else if entry.is === 'text'}
      <p>{entry.label}</p>
    {:else if entry.is === 'choice' || entry.is === 'switch'}
      {const role = $derived(entry.is === 'choice' ? 'menuitemradio' : 'menuitemcheckbox')}
      <button type="button" {role} aria-checked={entry.chosen} tabindex="-1" onclick={() => choose(entry)}>
        <span>{entry.label}</span>
        {#if entry.chosen}<Icon name="check" size={16} />{/if}
      </button>
    {:else}
      <button
        type="button"
        role="menuitem"
        aria-disabled={entry.off === true}
        class={entry.tone ?? null}
        tabindex="-1"
        onclick={() => choose(entry)}
      >
        <span><UserText text={entry.label} /></span>
        {#if entry.keys !== undefined}
          <kbd dir="ltr" aria-hidden="true">
            {entry.keys
              .split(' ')
              .map((key) => keyLabel(key, isMac))
              .join(' ')}
          </kbd>
        {/if}
      </button>
    {/if}
  {/each}
</div>

<style>
  .menu {
    position: fixed;
    inset: var(--top) auto auto var(--left);
    min-width: 13rem;
    max-width: min(20rem, calc(100vw - 1rem));
    max-height: calc(100dvh - 1rem);
    margin: 0;
    padding: var(--s1);
    overflow-y: auto;
    border: 0;
    border-radius: var(--r2);
    background: var(--raised);
    color: var(--ink);
    box-shadow:
      var(--lift-1),
      0 0 0 1px var(--hairline);
    animation: appear var(--quick) ease-out;
  }
  @keyframes appear {
    from {
      opacity: 0;
    }
  }
  button {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s4);
    width: 100%;
    min-height: 2.125rem;
    padding: 0 var(--s3);
    border: 0;
    border-radius: var(--r1);
    background: none;
    text-align: start;
    cursor: pointer;
  }
  button > span {
    min-width: 0;
  }
  button:hover,
  button:focus {
    background: var(--hover);
    outline: none;
  }
  button:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  button[aria-disabled='true'] {
    color: var(--ink-3);
    cursor: default;
    background: none;
  }
  .trouble {
    color: var(--trouble);
  }
  .choices {
    display: flex;
    align-items: center;
    min-height: 2.125rem;
    padding-inline: var(--s3) 0.25rem;
  }
  .choices span {
    flex: 1;
    margin-inline-end: var(--s2);
  }
  .choices button {
    justify-content: center;
    width: 2.25rem;
    min-height: 1.875rem;
    padding: 0;
    color: var(--ink-2);
  }
  .choices [aria-checked='true'] {
    background: var(--water);
    color: var(--ink);
  }
  p {
    padding: var(--s2) var(--s3) var(--s1);
    color: var(--ink-3);
    font-size: var(--text-s);
  }
  .name:not([hidden]) {
    display: -webkit-box;
    padding: var(--s2) var(--s3) var(--s1);
    overflow: hidden;
    font-size: var(--text-row);
    font-weight: 620;
    overflow-wrap: anywhere;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }
  .line {
    height: 1px;
    margin: var(--s1) var(--s3);
    background: var(--hairline);
  }
  @media (pointer: coarse) {
    button,
    .choices button {
      min-height: 2.75rem;
    }
    .choices button {
      width: 2.75rem;
    }
  }
  @media (max-width: 40rem) {
    .menu {
      inset: auto 0 0;
      width: auto;
      min-width: 0;
      max-width: none;
      max-height: calc(100dvh - 3rem);
      padding: 0.375rem 0.375rem calc(0.75rem + env(safe-area-inset-bottom));
      overscroll-behavior: contain;
      border-radius: 1rem 1rem 0 0;
      box-shadow: var(--lift-2);
      animation: rise var(--calm) var(--ease);
    }
    .menu::backdrop {
      background: var(--veil);
    }
    @keyframes rise {
      from {
        translate: 0 1.5rem;
        opacity: 0;
      }
    }
    button {
      min-height: 2.75rem;
      font-size: var(--text-row);
    }
    kbd {
      display: none;
    }
  }
  @media (forced-colors: active) {
    .menu {
      border: 1px solid CanvasText;
    }
    button:focus-visible,
    .choices [aria-checked='true'] {
      outline: 2px solid Highlight;
      outline-offset: -2px;
    }
  }
  @media print {
    .menu {
      display: none !important;
    }
  }
</style>
