<script lang="ts">
  /** Tells the user at the site's old address where it has moved, and offers to take this browser's lists along. */
  import type { MovedProps } from '../components/lazy-parts.ts'
  import UserText from '../components/UserText.svelte'
  import { textsOf } from '../../i18n/language.svelte.ts'
  import { asTexts } from '../../text/saved-copy.ts'
  import type { ListSummary } from '../../view.ts'
  import { notInCopy } from '../messages/import-export.ts'
  import { isolate } from '../messages/user-text.ts'
  import { sendLists } from './list-transfer.ts'

  let { to, lists, copyOf }: MovedProps = $props()

  const MOVED = textsOf('moved')
  const id = $props.id()
  let site = $derived(isolate(new URL(to).host))
  let kept = $derived(lists.filter(({ serverCopy }) => serverCopy === 'present'))
  /** Includes kept lists with pending edits, which the server does not have. */
  let toCopy = $derived(lists.filter(({ serverCopy, pending }) => serverCopy !== 'present' || pending > 0))
  /** The lists that could not be read. Null until the user has asked for the copy. */
  let missing = $state.raw<readonly ListSummary[] | null>(null)

  async function savedCopy(all: readonly ListSummary[]): Promise<File> {
    const read = await Promise.all(all.map((list) => copyOf(list.id).catch(() => null)))
    missing = all.filter((_, k) => read[k] === null)
    return new File([asTexts(read.filter((copy) => copy !== null))], `${location.hostname}.txt`, { type: 'text/plain' })
  }
</script>

<section aria-labelledby={id}>
  <h2 {id}><UserText text={MOVED.title(site)} /></h2>
  {#if toCopy.length > 0}
    <p>{MOVED.asCopies}</p>
    <ul>
      {#each toCopy as list (list.id)}
        <li><bdi translate="no">{list.name}</bdi></li>
      {/each}
    </ul>
    <button type="button" class="button solid" onclick={() => sendLists(to, savedCopy(toCopy))}>
      <span><UserText text={MOVED.copyTo(site)} /></span>
    </button>
    <div role="status">
      {#if missing !== null}
        <p class="trouble"><UserText text={notInCopy(missing)} /></p>
        <p>{MOVED.ifNothing}</p>
      {/if}
    </div>
  {/if}
  {#if kept.length > 0}
    <p>{MOVED.kept}</p>
    <ul>
      {#each kept as list (list.id)}
        <li>
          <a class="button text" href={to + new URL(list.link).hash} target="_blank" rel="noopener">
            <bdi translate="no">{list.name}</bdi>
          </a>
        </li>
      {/each}
    </ul>
  {/if}
  {#if lists.length > 0}<p>{MOVED.nothingDeleted}</p>{/if}
  <a class="button line" href={to}>{MOVED.go}</a>
</section>

<style>
  section {
    display: grid;
    justify-items: start;
    gap: var(--s3);
    margin-block: var(--s4);
    padding: var(--s4);
    border: 1px solid var(--edge);
    border-radius: var(--s3);
    overflow-wrap: anywhere;
  }
  h2 {
    font-size: 1.125rem;
  }
  p {
    color: var(--ink-2);
  }
  .trouble {
    color: var(--trouble);
  }
  ul {
    padding-inline-start: var(--s5);
    list-style: disc;
  }
  .button {
    height: auto;
    white-space: normal;
  }
</style>
