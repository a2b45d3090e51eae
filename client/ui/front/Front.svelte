<script lang="ts">
  /** The front page: the lists stored in this browser, and a field for creating one. */
  import DropZone from '../list/DropZone.svelte'
  import FrontEntry from './FrontEntry.svelte'
  import Icon from '../components/Icon.svelte'
  import Lazy from '../components/Lazy.svelte'
  import type { LazyParts } from '../components/lazy-parts.ts'
  import Logo from '../components/Logo.svelte'
  import Menu, { type MenuEntry } from '../components/Menu.svelte'
  import { languageEntry, themeEntry } from '../components/setting-entries.ts'
  import UserText from '../components/UserText.svelte'
  import ImportStatus from './ImportStatus.svelte'
  import PracticeLink from './PracticeLink.svelte'
  import { isLinesOfList } from './pasted-text.ts'
  import { dropFailedTypeAhead, failTypeAhead, startTypeAhead } from './type-ahead.ts'
  import { cleanLine } from '../../text/clean.ts'
  import { isInViewport } from '../browser/focus-recovery.ts'
  import { ScrollAnchor } from '../browser/scroll-anchor.ts'
  import { limitLength } from '../browser/limited-input.ts'
  import type { FrontScreen, ListSummary, Action } from '../../view.ts'
  import { textsOf } from '../../i18n/language.svelte.ts'
  import { customName } from '../../i18n/default-names.ts'
  import { aboutLists, damagedText, isSyncing, MOVE, problemText } from '../messages/front.ts'
  import { GENERAL, youAre, NAME_MAX } from '../messages/general.ts'
  import { EVERYTHING, IMPORT_EXPORT } from '../messages/import-export.ts'
  import { isolate } from '../messages/user-text.ts'

  let { screen, parts, onaction }: { screen: FrontScreen; parts: LazyParts; onaction: (action: Action) => void } =
    $props()

  const SERVER = textsOf('server')
  const fieldSheet = async () => (await import('../components/FieldSheet.svelte')).default
  const moveSheet = async () => (await import('./MoveSheet.svelte')).default
  let name = $state('')
  let field = $state<HTMLInputElement | null>(null)
  let isFirst = $derived(screen.lists?.length === 0)
  let hasLists = $derived(screen.lists === null ? screen.expectsLists === true : !isFirst)
  let added = $derived(screen.added ?? null)
  let moved = $derived(
    screen.lists?.filter(({ link }) => added?.links.some(({ secret }) => link.endsWith(secret))) ?? [],
  )
  let arrived = $derived(moved.filter(({ isOnlyLink }) => isOnlyLink !== true).length)
  let onlyLinks = $derived(
    screen.lists?.filter((list) => list.isOnlyLink && !list.isReplaced && !isSyncing(list)) ?? [],
  )
  // `autofocus` would not work, because the lists load after the first render.
  $effect(() => {
    if (isFirst && document.activeElement === document.body) field?.focus({ preventScroll: true })
  })
  $effect(() => {
    if (screen.problem !== null) failTypeAhead(field)
  })
  $effect(() => dropFailedTypeAhead)
  let menu = $state.raw<{ readonly of: 'page' | ListSummary; readonly opener: HTMLElement } | null>(null)
  let sheet = $state.raw<
    | { readonly is: 'link' | 'name' | 'language' | 'save-all' | 'move' }
    | { readonly is: 'bring-in'; readonly what: readonly File[] | string | null }
    | { readonly is: 'share' | 'save' | 'forget'; readonly list: ListSummary }
    | null
  >(null)
  const onclose = () => (sheet = null)
  const scrollAnchor = new ScrollAnchor((lists) => [...lists.querySelectorAll('li')].filter(isInViewport))
  // The page at the site's old address opens this one to hand its lists over.
  $effect(() => {
    if (location.search !== '?import') return
    void import('./list-transfer.ts').then(({ receiveLists }) =>
      receiveLists((file) => (sheet = { is: 'bring-in', what: [file] })),
    )
  })

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault()
    const text = cleanLine(name)
    if (text === '') return
    const { links } = screen.linksIn(text)
    // Several links stay on the front page, where the field is then free for a name.
    if (links.length > 1) name = ''
    // A tap on *Create* must not open a phone's keyboard.
    const canType = document.activeElement === field || !matchMedia('(pointer: coarse)').matches
    if (links.length === 0 && canType) startTypeAhead()
    onaction(links.length > 0 ? { do: 'open', link: text } : { do: 'create', name: text })
  }

  function openLinks(text: string): void {
    const { links, damaged } = screen.linksIn(text)
    // Several links stay on the front page, where the dialog would cover their progress.
    if (sheet?.is === 'link' && links.length + damaged.length > 1) onclose()
    onaction({ do: 'open', link: text })
  }

  /** Handles a drop, or a paste outside any field: files, the lines of a list, or a share link. */
  function handleDropOrPaste(what: readonly File[] | string): void {
    if (typeof what === 'string' && !isLinesOfList(what, screen.linksIn(what), location)) openLinks(what)
    else sheet = { is: 'bring-in', what }
  }

  function entriesOf(of: 'page' | ListSummary): readonly MenuEntry[] {
    if (of === 'page') {
      return [
        { is: 'act', label: `${IMPORT_EXPORT.import}…`, act: () => (sheet = { is: 'bring-in', what: null }) },
        { is: 'act', label: `${MOVE.title}…`, off: !hasLists, act: () => (sheet = { is: 'move' }) },
        { is: 'line' },
        themeEntry(),
        languageEntry(() => (sheet = { is: 'language' })),
        { is: 'act', label: youAre(screen.me), act: () => (sheet = { is: 'name' }) },
      ]
    }
    return [
      // A rename is a replicated edit, so it needs the list to be open.
      {
        is: 'act',
        label: `${GENERAL.rename}…`,
        off: of.isReplaced === true,
        act: () => onaction({ do: 'open', link: of.link, toRename: true }),
      },
      { is: 'act', label: GENERAL.share, off: of.isReplaced === true, act: () => (sheet = { is: 'share', list: of }) },
      { is: 'act', label: `${GENERAL.saveACopy}…`, act: () => (sheet = { is: 'save', list: of }) },
      { is: 'act', label: `${GENERAL.forget}…`, tone: 'trouble', act: () => (sheet = { is: 'forget', list: of }) },
    ]
  }
</script>

<svelte:head>
  <title>{GENERAL.app}</title>
</svelte:head>

<main class={['front', { filled: hasLists }]}>
  <header>
    <span class="home"><Logo size={32} />{GENERAL.app}</span>
    <span class="grow"></span>
    <button
      type="button"
      class="button square"
      aria-label={GENERAL.settings}
      aria-haspopup="menu"
      onclick={(event) => (menu = { of: 'page', opener: event.currentTarget })}
    >
      <Icon name="more" />
    </button>
  </header>

  {#if screen.movedTo && screen.lists !== null}
    <Lazy load={parts.moved} props={{ to: screen.movedTo, lists: screen.lists, copyOf: screen.copyOf }} />
  {/if}
  {#if isFirst}<h1 class="claim">{GENERAL.whatItIs}</h1>{/if}
  <form class="new" {onsubmit}>
    <span class="plus"><Icon name="plus" size={28} /></span>
    <input
      dir="auto"
      aria-label={GENERAL.nameANewList}
      placeholder={GENERAL.nameANewList}
      enterkeyhint="go"
      autocomplete="off"
      bind:value={name}
      bind:this={field}
      {@attach limitLength(NAME_MAX, (text) => screen.linksIn(cleanLine(text)).links.length > 0)}
    />
    {#if cleanLine(name) === ''}
      <button type="button" class="button text" onclick={() => (sheet = { is: 'link' })}>{GENERAL.iHaveALink}</button>
    {:else}
      <button type="submit" class="button text">{GENERAL.create}</button>
    {/if}
  </form>
  <p class="problem" role="alert">
    {#if screen.problem !== null && sheet === null}
      {problemText(screen.problem)}
    {:else if added !== null}
      <UserText text={damagedText(added)} />
    {/if}
  </p>
  <ImportStatus progress={screen.importProgress ?? null} />
  {#if moved.length + onlyLinks.length > 0}
    <p class="status" role="status">
      {#if moved.some(isSyncing)}
        {MOVE.checking}
      {:else}
        {#if arrived > 0}{MOVE.added(arrived)}{/if}
        <UserText text={aboutLists(MOVE.onlyLinks, onlyLinks)} />
        {#if arrived > 0}{MOVE.askOldDevice}{/if}
      {/if}
    </p>
  {/if}
  {#if screen.isDeleting === true}<p class="status" role="status">{SERVER.going}…</p>{/if}

  {#if screen.lists !== null && screen.lists.length > 0}
    <h1>{GENERAL.listsHere}</h1>
    <ul data-syncing={screen.lists.some(isSyncing)} {@attach scrollAnchor.watch}>
      {#each screen.lists as list (list.id)}
        <FrontEntry {list} onmenu={(opener) => (menu = { of: list, opener })} />
      {/each}
    </ul>
  {/if}
  {#if screen.lists !== null}
    <footer class={{ first: isFirst }}>
      <p class="sea">{GENERAL.sentence}</p>
      {#if !isFirst}
        <div class="more">
          <a class="button text" href="#practice"><Icon name="flask" />{GENERAL.seeHowTabsAgree}</a>
          <a class="button text" href="./examples/index.html"><Icon name="code" />{GENERAL.forDevelopers}</a>
          <button type="button" class="button text" onclick={() => (sheet = { is: 'save-all' })}>
            <Icon name="copy" />{EVERYTHING.save}
          </button>
        </div>
      {/if}
    </footer>
    {#if isFirst}<PracticeLink />{/if}
  {/if}
</main>

<DropZone isEnabled ontake={handleDropOrPaste} />
{#if menu !== null}
  {const { of, opener } = $derived(menu)}
  <Menu
    label={of === 'page' ? GENERAL.settings : isolate(of.name)}
    isNamed={of !== 'page'}
    entries={entriesOf(of)}
    {opener}
    onclose={() => (menu = null)}
  />
{/if}
{#if sheet?.is === 'share'}
  <Lazy
    load={parts.share}
    props={{
      name: sheet.list.name,
      link: sheet.list.link,
      serverCopy: sheet.list.serverCopy,
      privacy: sheet.list.privacy,
      onclose,
    }}
  />
{:else if sheet?.is === 'save'}
  {const { id } = $derived(sheet.list)}
  <Lazy load={parts.save} props={{ read: () => screen.copyOf(id), onclose }} />
{:else if sheet?.is === 'forget'}
  {const { list } = $derived(sheet)}
  <Lazy
    load={parts.forget}
    props={{
      name: list.name,
      elsewhere: list,
      pending: list.pending,
      isOpenElsewhere: async () => (await screen.isOpenElsewhere?.(list.id)) === true,
      onforget: (fromServer) => {
        const { id } = list
        onclose()
        onaction({ do: 'forget', list: id, fromServer })
      },
      onclose,
    }}
  />
{:else if sheet?.is === 'link'}
  <Lazy
    load={fieldSheet}
    props={{
      title: GENERAL.pasteTheLink,
      label: GENERAL.pasteTheLink,
      act: GENERAL.open,
      problem: screen.problem === null ? null : problemText(screen.problem),
      onkeep: openLinks,
      onclose,
    }}
  />
{:else if sheet?.is === 'move'}
  <Lazy load={moveSheet} props={{ lists: screen.lists ?? [], confirmCopies: screen.confirmCopies, onclose }} />
{:else if sheet?.is === 'save-all'}
  <Lazy load={parts.saveAll} props={{ lists: screen.lists ?? [], copyOf: screen.copyOf, onclose }} />
{:else if sheet?.is === 'bring-in'}
  <!-- Another file may be dropped on the open sheet. -->
  {#key sheet}
    <Lazy
      load={parts.newLists}
      props={{
        what: sheet.what,
        linksIn: screen.linksIn,
        onlinks: (found) => {
          onclose()
          onaction({ do: 'add-links', found })
        },
        onadd: (lists) => {
          onclose()
          onaction({ do: 'create-all', lists })
        },
        onclose,
      }}
    />
  {/key}
{:else if sheet?.is === 'language'}
  <Lazy load={parts.language} props={{ onclose }} />
{:else if sheet?.is === 'name'}
  <Lazy
    load={fieldSheet}
    props={{
      title: GENERAL.namePrompt,
      label: GENERAL.yourName,
      value: screen.me.name,
      act: GENERAL.saveName,
      max: 40,
      onkeep: (entered) => {
        onclose()
        onaction({ do: 'set-name', name: customName(entered, screen.me.flag) })
      },
      onclose,
    }}
  />
{/if}

<style>
  .front {
    display: flex;
    flex-direction: column;
    max-width: 46rem;
    min-height: 100dvh;
    margin: 0 auto;
    padding: 1.5rem 1.5rem 4rem;
  }
  header {
    display: flex;
    align-items: center;
    margin-bottom: 4.5rem;
  }
  .home {
    font-size: 1.125rem;
    font-weight: 660;
    letter-spacing: -0.015em;
  }
  .grow {
    flex: 1;
  }
  /* Positioned in the gap below the header, so that the field does not move when the lists have loaded. */
  .claim {
    min-height: 2.25rem;
    margin: -3rem 0 0.75rem;
    color: inherit;
    font-size: 1.625rem;
    font-weight: 660;
    letter-spacing: -0.02em;
    line-height: 1.3;
    text-wrap: balance;
  }
  .new {
    position: relative;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: flex-end;
    gap: 0 0.75rem;
    padding-bottom: 0.75rem;
    border-bottom: 1.5px dashed var(--edge);
  }
  .new:focus-within {
    border-bottom: 1.5px solid var(--accent);
  }
  .plus {
    margin-inline-start: -0.25rem;
    color: var(--accent);
  }
  input {
    flex: 1 1 min(8rem, 100% - 3.25rem);
    min-width: 0;
    padding: 0;
    border: 0;
    outline: none;
    background: none;
    font-size: 1.625rem;
    line-height: 1.45;
    letter-spacing: -0.02em;
    caret-color: var(--accent);
  }
  /* Keeps the whole placeholder visible on a phone with a large font size. */
  input::placeholder {
    font-size: min(1em, 8.5vw);
  }
  /* Invisible until it has text. At the top, because a phone's keyboard covers the bottom. */
  :global(.type-ahead) {
    position: fixed;
    inset: var(--s2) var(--s4) auto;
    z-index: 20;
    width: min(24rem, 100% - 2 * var(--s4));
    margin-inline: auto;
    padding: var(--s2) var(--s3);
    border: 0;
    border-radius: var(--r2);
    background: var(--raised);
    color: var(--ink);
    box-shadow: var(--lift-2);
    font: inherit;
    font-size: var(--text-row);
    resize: none;
  }
  :global(.type-ahead:not(.typed)) {
    opacity: 0;
    pointer-events: none;
  }
  .status {
    margin-bottom: var(--s4);
    color: var(--ink-2);
  }
  .problem {
    min-height: 1.25rem;
    margin: var(--s2) 0 1.75rem;
    color: var(--trouble);
    font-size: var(--text-s);
  }
  h1 {
    margin-bottom: 0.25rem;
    color: var(--ink-3);
    font-size: var(--text-s);
    font-weight: 550;
  }
  footer {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-end;
    justify-content: space-between;
    gap: var(--s4);
    margin-top: auto;
    padding-top: 4rem;
    color: var(--ink-2);
  }
  .more {
    display: grid;
    justify-items: start;
    margin-inline: calc(-1 * var(--s2));
  }
  /* On a first visit the footer has only one sentence, directly below the field. */
  footer.first {
    margin-top: 0;
    padding-top: 0;
  }
  .sea {
    flex: 1 1 18rem;
    max-width: 28rem;
    font-size: 1.0625rem;
    line-height: 1.4;
  }
  @media (max-width: 40rem) {
    .front {
      padding: 1rem 18px 2rem;
    }
    header {
      margin-bottom: 3.75rem;
    }
    .claim {
      font-size: 1.375rem;
    }
    .new {
      column-gap: 0.5rem;
    }
    input {
      font-size: 1.375rem;
    }
    .problem {
      margin-bottom: 0.75rem;
    }
    .filled {
      padding-top: 0.5rem;
    }
    .filled header {
      margin-bottom: 0.25rem;
    }
    .filled .new {
      padding-bottom: 0.375rem;
    }
    .filled .problem {
      min-height: 0;
      margin-block: 0.5rem;
    }
  }
  @media (forced-colors: active) {
    .new:focus-within {
      border-bottom: 2px solid Highlight;
    }
  }
  @media print {
    .new,
    footer,
    header .button {
      display: none;
    }
  }
</style>
