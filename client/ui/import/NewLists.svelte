<script lang="ts">
  /** A dialog that previews the lists in a file and imports them as new lists, or adds the lists whose links it has. */
  import type { NewListsProps } from '../components/lazy-parts.ts'
  import UserText from '../components/UserText.svelte'
  import Sheet from '../components/Sheet.svelte'
  import type { NewItem } from '../../view.ts'
  import { EVERYTHING, IMPORT_EXPORT } from '../messages/import-export.ts'
  import { tooManyItemsText } from '../messages/import-preview.ts'
  import { ITEMS_MAX, TEXT_MAX } from '../messages/items.ts'
  import { listsInFiles, type FoundList } from '../../import/found-lists.ts'
  import { itemsAmong } from '../../import/types.ts'
  import { ColumnChoice } from './column-choice.svelte.ts'
  import { MOVE } from '../messages/front.ts'
  import LinksPreview from './LinksPreview.svelte'
  import NewListPreview from './NewListPreview.svelte'
  import SourcePicker from './SourcePicker.svelte'
  import { Sources } from './sources.svelte.ts'
  import UncertainNote from './UncertainNote.svelte'

  let { what, linksIn, onadd, onlinks, onclose }: NewListsProps = $props()

  /** How many items the preview shows at first. They are shared among the lists, but each list shows a few. */
  const SHOWN = { inAll: 200, perListMin: 3 }
  const TICK_BOX = /^\W{0,8}\[[ x]\] |"done": ?(?:true|false)/m
  const sources = new Sources('new-lists')
  let found = $derived(listsInFiles(sources.good))
  let choices = $derived(found.map(({ table }) => (table === null ? null : new ColumnChoice(table))))
  /** The lists whose default inclusion the user has toggled. */
  let toggled = $derived(emptySetFor(found))
  let lists = $derived(
    found.map((list, at) => {
      const choice = choices[at] ?? null
      const rows = choice === null ? list.items : itemsAmong(choice.lines)
      const items = rows.filter(({ text }) => text.length <= TEXT_MAX)
      const longRows = rows.filter(({ text }) => text.length > TEXT_MAX)
      return { list, items, longRows, choice, why: exclusionReason(items), isLeft: list.isNotes !== toggled.has(list) }
    }),
  )
  let taken = $derived(
    lists.flatMap(({ list, items, why, isLeft }) => (why === null && !isLeft ? [{ name: list.name, items }] : [])),
  )
  let unread = $derived(lists.flatMap(({ choice, isLeft }) => (isLeft ? [] : (choice?.unread ?? []))))
  let text = $derived(sources.text || sources.good.map((source) => source.text).join('\n'))
  /** The text in which the user does not want to look for links. */
  let plainText = $state<string | null>(null)
  let links = $derived.by(() => {
    // A saved copy may have a link among its items.
    const named = text === plainText || TICK_BOX.test(text) ? null : linksIn(text)
    return named !== null && named.links.length > 0 ? named : null
  })
  let shownMax = $derived(Math.max(SHOWN.perListMin, Math.floor(SHOWN.inAll / found.length)))

  function emptySetFor(_: readonly FoundList[]): ReadonlySet<FoundList> {
    return new Set()
  }

  function toggle(list: FoundList): void {
    const next = new Set(toggled)
    if (!next.delete(list)) next.add(list)
    toggled = next
  }

  function exclusionReason(items: readonly NewItem[]): string | null {
    return items.length > ITEMS_MAX ? tooManyItemsText(items.length - ITEMS_MAX) : null
  }

  // svelte-ignore state_referenced_locally: the sheet opens with what was dropped.
  if (what !== null) void sources.load(what)
</script>

<Sheet title={IMPORT_EXPORT.import} {onclose}>
  <p>{links === null ? EVERYTHING.importedAsNew : MOVE.found}</p>
  <SourcePicker {sources} unread={links === null ? unread : []} />
  <UncertainNote
    isShown={links === null && lists.some(({ list, why, isLeft }) => list.uncertain && why === null && !isLeft)}
  />
  {#if links !== null}
    <LinksPreview found={links} ontext={() => (plainText = text)} />
  {:else if lists.length > 0}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex: keyboard users must be able to scroll the preview. -->
    <ul aria-label={IMPORT_EXPORT.preview} tabindex="0">
      {#each lists as entry (entry.list)}
        <NewListPreview {...entry} {shownMax} isAlone={lists.length === 1} ontoggle={() => toggle(entry.list)} />
      {/each}
    </ul>
  {/if}
  <div class="acts sheet-actions">
    <button type="button" class="button" onclick={onclose}>{IMPORT_EXPORT.cancel}</button>
    <button
      type="button"
      class="button solid"
      disabled={links === null && taken.length === 0}
      onclick={() => (links === null ? onadd(taken) : onlinks(links))}
    >
      <UserText text={links === null ? EVERYTHING.create(taken.length) : MOVE.add(links.links.length)} />
    </button>
  </div>
</Sheet>

<style>
  p {
    margin-bottom: var(--s3);
    color: var(--ink-2);
  }
  ul {
    max-height: min(21rem, 45dvh);
    margin: 0 calc(-1 * var(--s5)) var(--s3);
    /* The buttons' padding extends into the margin. */
    padding-block: var(--s1);
    padding-inline: var(--s5) calc(var(--s5) - var(--s2));
    overflow: auto;
    overscroll-behavior: contain;
    border-block: 1px solid var(--hairline);
    background: var(--paper);
    list-style: none;
  }
  ul:focus-visible {
    outline-offset: -2px;
  }
</style>
