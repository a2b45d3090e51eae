<script lang="ts">
  /** Shows what other people changed under an earlier link, and asks whether to add it to the list. */
  import Sheet from '../components/Sheet.svelte'
  import UserText from '../components/UserText.svelte'
  import type { Action, OldChange, OldChanges, Person } from '../../view.ts'
  import { textsOf } from '../../i18n/language.svelte.ts'
  import { authorName } from '../messages/general.ts'

  interface Props {
    request: OldChanges
    me: Person
    hasFailed: boolean
    onaction: (action: Action) => void
    onclose: () => void
  }
  let { request, me, hasFailed, onaction, onclose }: Props = $props()

  const TEXTS = textsOf('oldChanges')
  const EVENTS = textsOf('events')

  function describe({ events }: OldChange): string {
    const parts = events.flatMap(({ did, by }) =>
      did === 'cleared' ? [] : { did, who: by?.id === me.id ? null : authorName(by) },
    )
    return parts.length > 0 ? EVENTS.madeBy(parts) : TEXTS.cleared(authorName(events[0]?.by ?? null))
  }

  const answer = (add: boolean) => () => onaction({ do: 'answer-old-changes', copies: request.copies, add })
</script>

<Sheet title={TEXTS.question} {onclose}>
  <p>{TEXTS.help}</p>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex: the keyboard must be able to scroll the list. -->
  <ul aria-label={TEXTS.title} tabindex="0">
    {#each request.changes as change, at (at)}
      <li>
        {#if change.was !== null}<del dir="auto" translate="no">{change.was}</del>{/if}
        <span dir="auto" translate="no">{change.text}</span>
        <small><UserText text={describe(change)} /></small>
      </li>
    {/each}
  </ul>
  {#if hasFailed}<p class="trouble" role="alert">{TEXTS.failed}</p>{/if}
  <div class="sheet-actions">
    <button type="button" class="button line" onclick={answer(false)}>{TEXTS.leaveOut}</button>
    <button type="button" class="button line" onclick={answer(true)}>{TEXTS.add}</button>
  </div>
</Sheet>

<style>
  p,
  del,
  small {
    color: var(--ink-2);
  }
  .trouble {
    color: var(--trouble);
  }
  ul {
    max-height: 40dvh;
    margin: var(--s3) 0 0;
    padding: 0;
    overflow-y: auto;
    list-style: none;
  }
  li {
    display: grid;
    justify-items: start;
    padding-block: var(--s2);
    border-top: 1px solid var(--hairline);
    overflow-wrap: anywhere;
    content-visibility: auto;
    contain-intrinsic-height: auto 3rem;
  }
  small {
    font-size: var(--text-s);
  }
</style>
