<script lang="ts">
  /**
   * The current notice. It hangs below the masthead, in room that the page always reserves, and on a phone above the dock. It stays
   * visible while scrolling. If it would cover a field in which somebody types, it moves to the other edge of the window.
   */
  import Boat from '../cluster/Boat.svelte'
  import Flag from '../cluster/Flag.svelte'
  import Icon from '../components/Icon.svelte'
  import { labelOf, lookOf, type NoticeAct, type ShownNotice } from './notices.ts'
  import Said from '../components/UserText.svelte'
  import { noticeWords } from '../messages/notices.ts'

  interface Props {
    notice: ShownNotice
    /** On a phone, the field for new items lies below it. */
    aboveDock: boolean
    onact: (act: NoticeAct) => void
  }
  let { notice, aboveDock, onact }: Props = $props()

  let look = $derived(lookOf(notice))
  let words = $derived(noticeWords(notice, Date.now()))

  let berth: HTMLElement
  let slip: HTMLElement
  /** Its height, while it is at the other edge of the window. */
  let aside = $state<number | null>(null)

  function giveWay(): void {
    const field = document.activeElement?.closest('textarea, input:not([type=checkbox])')?.getBoundingClientRect()
    const { top } = berth.getBoundingClientRect()
    const height = aside ?? slip.offsetHeight
    const isTypedBeneath = field !== undefined && field.bottom > top && field.top < top + height
    aside = isTypedBeneath ? height : null
  }

  $effect(() => {
    const client = new AbortController()
    const { signal } = client
    // The focus may also move while the page is being drawn. Nothing may change the page then, so wait for the next frame.
    const soon = () => requestAnimationFrame(() => signal.aborted || giveWay())
    for (const type of ['focusin', 'focusout', 'input', 'scroll']) document.addEventListener(type, soon, { signal, passive: true })
    window.addEventListener('resize', soon, { signal })
    soon()
    return () => client.abort()
  })
</script>

<div class="berth" class:lowest={!aboveDock} bind:this={berth} style:min-height={aside === null ? null : `${aside}px`}>
  <div class="notice {look.tone}" class:aside={aside !== null} bind:this={slip} role={look.tone === 'trouble' ? 'alert' : 'status'}>
    <span class="sign">
      {#if look.icon === 'boat'}
        <Boat is="follower" hue="pending" size={22} />
      {:else if notice.is === 'opened'}
        <Flag flag={notice.me.flag} size={20} />
      {:else if look.icon !== 'flag'}
        <Icon name={look.icon} size={22} />
      {/if}
    </span>
    <div>
      <b><Said words={words[0]} /></b>
      <p><Said words={words[1]} /></p>
    </div>
    <div class="acts">
      {#each look.acts as act, i (act)}
        <button type="button" class="button small" class:line={i === look.acts.length - 1} onclick={() => onact(act)}
          >{labelOf(act, notice)}</button
        >
      {/each}
    </div>
  </div>
</div>

<style>
  /* The room above the title, reserved by the page's padding. */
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
    /* Where the notice lies over the rows, rows that are scrolled into view must stay clear of it. */
    :global(html[data-notice]) {
      scroll-padding-top: calc(var(--masthead) + 5rem);
    }
  }
  @media (max-width: 40rem) {
    /* The notice lies over the end of the list. Rows that are scrolled into view must stay clear of it. */
    :global(html[data-notice]) {
      scroll-padding-bottom: 10.5rem;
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
      /* The buttons lie beside the words, or below them if there is no room. */
      display: flex;
      flex-wrap: wrap;
      justify-content: flex-end;
      row-gap: var(--s1);
      padding-block: 0.625rem;
      padding-inline: 0.75rem 0.5rem;
    }
    .notice:not(.aside) {
      border-radius: var(--r3) var(--r3) 0 0;
      box-shadow: 0 -6px 20px rgb(18 37 46 / 0.08);
    }
    /* There is no dock below it. */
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
    .acts .button:nth-last-child(n + 2) {
      display: none;
    }
  }
  /* In a low window it does not lie over the list. */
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
      scroll-padding-bottom: 5rem;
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
