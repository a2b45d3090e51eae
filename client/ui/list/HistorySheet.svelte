<script lang="ts">
  /** A dialog with an item's history, newest first. Any earlier text can be restored. */
  import Flag from '../cluster/Flag.svelte'
  import UserText from '../components/UserText.svelte'
  import Sheet from '../components/Sheet.svelte'
  import type { HistoryProps } from '../components/lazy-parts.ts'
  import { restoreLabel, DELETED, historyLabel } from '../messages/deleted.ts'
  import { historyEventText, HISTORY } from '../messages/history.ts'

  let { history, currentText, me, onuse, onclose }: HistoryProps = $props()

  let text = $derived(currentText ?? history.events.find((event) => event.text !== null)?.text ?? '')
</script>

<Sheet title={HISTORY.title} label={historyLabel(text)} {onclose}>
  <ol aria-label={HISTORY.title}>
    {#each history.events as event, i (history.events.length - i)}
      <li>
        <span class="flag">
          {#if event.by !== null}<Flag flag={event.by.flag} size={16} />{/if}
        </span>
        <span class="text">
          {#if event.text !== null}<span dir="auto" translate="no">{event.text}</span>{/if}
          <small><UserText text={historyEventText(event, me, Date.now())} /></small>
        </span>
        {#if event.text !== null && event.text !== currentText}
          {const earlier = $derived(event.text)}
          <button
            type="button"
            class="button small line"
            aria-label={restoreLabel(earlier)}
            onclick={() => onuse(earlier)}
          >
            {DELETED.restore}
          </button>
        {/if}
      </li>
    {/each}
  </ol>
  {#if !history.isWhole}<p>{HISTORY.older}</p>{/if}
</Sheet>

<style>
  ol {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    display: flex;
    align-items: center;
    gap: var(--s3);
    min-height: 3rem;
    content-visibility: auto;
    contain-intrinsic-height: auto 3rem;
    border-top: 1px solid var(--hairline);
  }
  li:first-child {
    border-top: 0;
  }
  .flag {
    width: 1rem;
  }
  .text {
    display: grid;
    flex: 1;
    min-width: 0;
    padding: var(--s2) 0;
  }
  .text > span {
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  small,
  p {
    color: var(--ink-2);
    font-size: var(--text-s);
  }
  p {
    padding-top: var(--s3);
    border-top: 1px solid var(--hairline);
  }
</style>
