<script lang="ts">
  /**
   * The current notice, in reserved space below the header, or above the add box on a phone. It stays visible while
   * scrolling, and moves to the opposite edge of the window if it would cover the focused field.
   */
  import { flushSync } from 'svelte'
  import { focusedField } from '../browser/screen-keyboard.ts'
  import Boat from '../cluster/Boat.svelte'
  import Flag from '../cluster/Flag.svelte'
  import Checkbox from '../components/Checkbox.svelte'
  import Icon from '../components/Icon.svelte'
  import { labelOf, appearanceOf, type NoticeAction, type ShownNotice } from './notices.ts'
  import UserText from '../components/UserText.svelte'
  import { textsOf } from '../../i18n/language.svelte.ts'
  import { noticeTexts } from '../messages/notices.ts'

  interface Props {
    notice: ShownNotice
    /** On a phone, the add box is docked below the notice. */
    aboveDock: boolean
    onact: (act: NoticeAction) => void
    /** The user has changed the checkbox of a notice that offers a Keep. */
    onencrypt: (encrypt: boolean) => void
  }
  let { notice, aboveDock, onact, onencrypt }: Props = $props()

  const SERVER = textsOf('server')
  let appearance = $derived(appearanceOf(notice))
  let texts = $derived(noticeTexts(notice, Date.now()))

  let slot: HTMLElement
  let banner: HTMLElement
  /** The notice's height while it is moved to the opposite edge of the window. Otherwise null. */
  let aside = $state<number | null>(null)
  /** It would cover the field at either edge. */
  let lacksRoom = $state(false)
  /** A press takes the focus from the field. If the notice moved back then, the release would miss its button. */
  let isPressed = false

  function avoidFocusedField(): void {
    if (isPressed) return
    const field = focusedField()?.getBoundingClientRect()
    const { top } = slot.getBoundingClientRect()
    const height = aside ?? banner.offsetHeight
    const isTypedBeneath = field !== undefined && field.bottom > top && field.top < top + height
    flushSync(() => (aside = isTypedBeneath ? height : null))
    const moved = banner.getBoundingClientRect()
    lacksRoom = isTypedBeneath && field.bottom > moved.top && field.top < moved.bottom
  }

  $effect(() => {
    const controller = new AbortController()
    const { signal } = controller
    // Focus events can fire during rendering, when state must not change, so wait for the next frame.
    const scheduleCheck = () => requestAnimationFrame(() => signal.aborted || avoidFocusedField())
    for (const type of ['focusin', 'focusout', 'input', 'scroll']) {
      document.addEventListener(type, scheduleCheck, { signal, passive: true })
    }
    const release = (): void => {
      if (isPressed) scheduleCheck()
      isPressed = false
    }
    banner.addEventListener('pointerdown', () => (isPressed = true), { signal })
    for (const type of ['pointerup', 'pointercancel', 'contextmenu']) {
      window.addEventListener(type, release, { signal, capture: true })
    }
    window.addEventListener('resize', scheduleCheck, { signal })
    window.visualViewport?.addEventListener('resize', scheduleCheck, { signal })
    scheduleCheck()
    return () => controller.abort()
  })
</script>

<div
  class={['berth', { choice: notice.is === 'keeper-lost' && notice.hasChoice, lowest: !aboveDock }]}
  bind:this={slot}
  style:min-height={aside === null ? null : `${aside}px`}
>
  <div
    class={[`notice keep-clear ${appearance.tone}`, { aside: aside !== null }]}
    style:visibility={lacksRoom ? 'hidden' : null}
    bind:this={banner}
    role={appearance.tone === 'trouble' ? 'alert' : 'status'}
  >
    <span class="sign">
      {#if appearance.icon === 'boat'}
        <Boat is="follower" hue="pending" size={22} />
      {:else if notice.is === 'name-prompt'}
        <Flag flag={notice.me.flag} size={20} />
      {:else if appearance.icon !== 'flag'}
        <Icon name={appearance.icon} size={22} />
      {/if}
    </span>
    <div>
      <b><UserText text={texts[0]} /></b>
      <p><UserText text={texts[1]} /></p>
      {#if notice.is === 'keeper-lost' && notice.hasChoice}
        {const isChecked = $derived(notice.keep === 'encrypted')}
        <Checkbox label={SERVER.encryptOnly} bind:checked={() => isChecked, onencrypt} />
      {/if}
    </div>
    <div class="acts">
      {#each appearance.acts as act, i (act)}
        <button
          type="button"
          class={['button small', { line: i === appearance.acts.length - 1 }]}
          data-risky={act === 'reload' || act === 'fresh-copy' ? '' : null}
          onclick={() => onact(act)}
        >
          {labelOf(act, notice)}
        </button>
      {/each}
    </div>
  </div>
</div>

<style>
  /* The slot above the title, reserved by the page's padding. */
  .berth {
    position: sticky;
    top: var(--masthead);
    z-index: 3;
    height: 5rem;
    margin: -5rem calc(-1 * var(--s5)) 0;
    pointer-events: none;
  }
  .notice {
    pointer-events: auto;
    display: grid;
    grid-template-columns: 1.875rem minmax(0, 1fr) auto;
    align-items: center;
    min-height: 3.375rem;
    padding-block: 0.3125rem 0.4375rem;
    padding-inline: 3rem 0.75rem;
    border-radius: 0 0 var(--r3) var(--r3);
    background: var(--pending-tint);
    animation: hang var(--calm) var(--ease);
  }
  @keyframes hang {
    from {
      opacity: 0;
      translate: 0 -8px;
    }
  }
  .sign {
    display: grid;
    justify-items: center;
  }
  .notice > div:not(.acts) {
    padding-inline-start: var(--s2);
  }
  b {
    display: block;
    font-weight: 620;
    line-height: 1.35;
  }
  p {
    color: var(--ink-2);
    font-size: var(--text-s);
    line-height: 1.35;
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s1);
    padding-inline-start: var(--s2);
  }
  /* A notice with a choice is higher than the slot, so it moves the title down. */
  .choice {
    height: auto;
  }
  /* The button comes below the choice. */
  .choice .acts {
    grid-column: 2 / -1;
    flex-basis: 100%;
    justify-content: flex-end;
  }
  .trouble {
    background: var(--trouble-tint);
  }
  .trouble .sign {
    color: var(--trouble);
  }
  .plain {
    background: var(--accent-tint);
  }
  .plain .sign {
    color: var(--accent);
  }
  .aside {
    position: fixed;
    bottom: 4.25rem;
    width: min(var(--measure) - 2 * var(--s5), 100vw - 2 * var(--s5));
    border-radius: var(--r3);
    box-shadow: var(--lift-2);
  }
  @media (min-width: 40.01rem) and (min-height: 30rem) {
    /* Where the notice overlaps the rows, scrolling a row into view must not leave it underneath. */
    :global(html[data-notice]) {
      scroll-padding-top: calc(var(--masthead) + 5rem);
    }
  }
  @media (max-width: 40rem) {
    /* The notice overlaps the end of the list. Scrolling a row into view must not leave it underneath. */
    :global(html[data-notice]) {
      scroll-padding-bottom: calc(10.5rem + var(--keyboard));
    }
    .berth {
      position: fixed;
      inset: auto 0 calc(3.5rem + env(safe-area-inset-bottom) + var(--keyboard));
      z-index: 4;
      height: auto;
      margin: 0;
    }
    .aside {
      inset: var(--masthead) 0 auto;
      width: auto;
      border-radius: 0 0 var(--r3) var(--r3);
    }
    .notice {
      /* The buttons sit next to the text, and wrap below it if there is no space. */
      display: flex;
      flex-wrap: wrap;
      justify-content: flex-end;
      row-gap: var(--s1);
      padding-block: 0.625rem;
      padding-inline: 0.75rem 16px;
    }
    .notice:not(.aside) {
      border-radius: var(--r3) var(--r3) 0 0;
      box-shadow: 0 -6px 20px rgb(18 37 46 / 0.08);
    }
    /* Used when no add box is docked below the notice. */
    .lowest {
      bottom: 0;
    }
    .lowest .notice:not(.aside) {
      border-radius: 0;
      padding-bottom: calc(0.625rem + env(safe-area-inset-bottom));
    }
    .sign {
      width: 36px;
    }
    .notice > div:not(.acts) {
      flex: 1 1 min(8rem, 100% - 36px);
      min-width: 0;
    }
    .trouble .acts:has(.button + .button) {
      flex-basis: 100%;
      justify-content: flex-end;
    }
    /* A reload may lose what only this tab has, so "Save a copy" stays beside it. */
    .notice:not(.trouble) .button:nth-last-child(n + 2) {
      display: none;
    }
  }
  /* In a short window the notice does not overlap the list. */
  @media (max-height: 29.99rem) {
    .berth,
    .aside {
      position: static;
      width: auto;
      height: auto;
      min-height: 0 !important;
      margin: 0 0 var(--s3);
    }
    :global(html[data-notice]) {
      scroll-padding-bottom: calc(5rem + var(--keyboard));
    }
  }
  @media (forced-colors: active) {
    .notice {
      border: 1px solid CanvasText;
    }
  }
  @media print {
    .notice {
      display: none;
    }
  }
</style>
