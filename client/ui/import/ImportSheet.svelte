<script lang="ts">
  /**
   * A dialog that previews the items to import from a text or file. The user can exclude lines, or include those that were excluded by
   * default.
   */
  import Choice from '../components/Choice.svelte'
  import Icon from '../components/Icon.svelte'
  import type { ImportProps } from '../components/lazy-parts.ts'
  import UserText from '../components/UserText.svelte'
  import Sheet from '../components/Sheet.svelte'
  import { searchKey } from '../list/search-key.ts'
  import { GENERAL } from '../messages/general.ts'
  import { addItemsLabel, IMPORT_EXPORT, lineCountText, tooManyItemsText } from '../messages/import-export.ts'
  import { ITEMS_MAX, TEXT_MAX, tooLong } from '../messages/items.ts'
  import { linesOfAll } from '../../import/parse.ts'
  import type { ImportedLine } from '../../import/types.ts'
  import SourcePicker from './SourcePicker.svelte'
  import { Sources } from './sources.svelte.ts'

  let { what, items, onadd, onclose }: ImportProps = $props()

  const NONE = 'none'
  const sources = new Sources()
  let content = $derived(sources.good.length === 1 ? sources.good[0]!.content : null)
  let table = $derived(content?.is === 'table' ? content.table : null)
  let column = $derived(String(table?.likely ?? 0))
  let boxes = $derived(String(table?.likelyBoxes ?? NONE))
  let found = $derived(
    table !== null
      ? table.linesOf(Number(column), boxes === NONE ? null : Number(boxes))
      : content?.is === 'lines'
        ? content.lines
        : linesOfAll(sources.good),
  )
  /** Indexes of the lines whose default inclusion the user has toggled. */
  let toggled = $derived(emptySetFor(found))
  let existing = $derived(new Set(items.map((item) => searchKey(item.text).trim())))
  let lines = $derived(
    found.map((line, at) => {
      const why = exclusionReason(line)
      return { ...line, why, isTaken: line.text.length <= TEXT_MAX && (why === null) !== toggled.has(at) }
    }),
  )
  let taken = $derived(lines.filter(({ isTaken }) => isTaken))
  let excess = $derived(items.length + taken.length - ITEMS_MAX)

  function emptySetFor(_: readonly ImportedLine[]): ReadonlySet<number> {
    return new Set()
  }

  function exclusionReason(line: ImportedLine): string | null {
    if (line.text.length > TEXT_MAX) return tooLong(line.text)
    if (line.heading) return IMPORT_EXPORT.heading
    return existing.has(searchKey(line.text).trim()) ? GENERAL.onTheListAlready : null
  }

  function toggle(at: number): void {
    const next = new Set(toggled)
    if (!next.delete(at)) next.add(at)
    toggled = next
  }

  // svelte-ignore state_referenced_locally: the sheet opens with what was dropped or pasted.
  if (what !== null) void sources.load(what)

  function add(): void {
    onadd(taken.map(({ text: words, done }) => ({ text: words, done })))
  }
</script>

<Sheet title={IMPORT_EXPORT.bringIn} {onclose}>
  <SourcePicker {sources} about={lineCountText(found.length)} />
  {#if table !== null && table.columns.length > 1}
    <div class="column">
      <span>{IMPORT_EXPORT.itemsAreIn}</span>
      <Choice
        label={IMPORT_EXPORT.column}
        options={table.columns.map((words, at) => ({ value: String(at), words }))}
        bind:value={() => column, (to) => (column = to)}
      />
    </div>
  {/if}
  {#if table !== null && table.boxes.length > (table.likelyBoxes === null ? 0 : 1)}
    <div class="column">
      <span>{IMPORT_EXPORT.ticksAreIn}</span>
      <Choice
        label={IMPORT_EXPORT.ticksAreIn}
        options={[{ value: NONE, words: IMPORT_EXPORT.noColumn }, ...table.boxes.map((words, at) => ({ value: String(at), words }))]}
        bind:value={() => boxes, (to) => (boxes = to)}
      />
    </div>
  {/if}
  {#if lines.length > 0}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex: keyboard users must be able to scroll the preview. -->
    <ul class="preview" aria-label={IMPORT_EXPORT.preview} tabindex="0">
      {#each lines as line, at (at)}
        <li class:done={line.done} class:out={!line.isTaken}>
          <i><Icon name="check" size={14} /></i>
          <span dir="auto" translate="no">{line.text}</span>
          {#if line.isTaken}
            <button type="button" class="button small square" aria-label={IMPORT_EXPORT.leaveOut(line.text)} onclick={() => toggle(at)}
              ><Icon name="close" /></button
            >
          {:else}
            <small>{line.why ?? ''}</small>
            {#if line.text.length <= TEXT_MAX}
              <button type="button" class="button small text" aria-label={IMPORT_EXPORT.take(line.text)} onclick={() => toggle(at)}
                >{IMPORT_EXPORT.takeItToo}</button
              >
            {/if}
          {/if}
        </li>
      {/each}
    </ul>
  {/if}
  <p class="trouble" role="alert"><UserText words={excess > 0 && taken.length > 0 ? tooManyItemsText(excess) : ''} /></p>
  <div class="acts sheet-actions">
    <button type="button" class="button" onclick={onclose}>{IMPORT_EXPORT.cancel}</button>
    <button type="button" class="button solid" disabled={taken.length === 0 || excess > 0} onclick={add}
      >{addItemsLabel(taken.length)}</button
    >
  </div>
</Sheet>

<style>
  .column {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2) var(--s3);
    margin-bottom: var(--s3);
  }
  .preview {
    max-height: min(21rem, 45dvh);
    margin: 0 calc(-1 * var(--s5));
    /* The buttons' padding extends into the margin. */
    padding-block: var(--s1);
    padding-inline: var(--s5) calc(var(--s5) - var(--s2));
    overflow: auto;
    overscroll-behavior: contain;
    border-block: 1px solid var(--hairline);
    background: var(--paper);
    list-style: none;
  }
  .preview:focus-visible {
    outline-offset: -2px;
  }
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s3);
    min-height: 2.25rem;
    font-size: var(--text-row);
    content-visibility: auto;
    contain-intrinsic-height: auto 2.25rem;
  }
  /* Only excluded lines wrap, because their reason may need a second row. */
  li:not(.out) {
    flex-wrap: nowrap;
  }
  li > span {
    flex: 1 1 min(8rem, 100% - 2rem - var(--s3));
    min-width: 0;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  i {
    display: grid;
    flex: none;
    place-items: center;
    width: 1.25rem;
    height: 1.25rem;
    border: 1.5px solid var(--edge);
    border-radius: var(--r1);
    color: transparent;
  }
  .done i {
    border-color: var(--accent);
    background: var(--accent);
    color: var(--on-accent);
  }
  .done > span {
    color: var(--ink-3);
    text-decoration: line-through var(--edge);
  }
  .out > span {
    color: var(--ink-3);
  }
  .out i {
    border-style: dashed;
    border-color: var(--edge);
    background: none;
    color: transparent;
  }
  small {
    flex: none;
    margin-inline-start: auto;
    color: var(--ink-3);
    font-size: var(--text-s);
  }
  li .button {
    flex: none;
    margin-inline-start: auto;
  }
  .trouble {
    color: var(--trouble);
  }
</style>
