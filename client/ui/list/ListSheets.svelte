<script lang="ts">
  /** Renders the list page's open sheet, if any. */
  import AskSheet from '../components/AskSheet.svelte'
  import DeletedSheet from './DeletedSheet.svelte'
  import FieldSheet from '../components/FieldSheet.svelte'
  import ForgetSheet from './ForgetSheet.svelte'
  import KeyboardSheet from './KeyboardSheet.svelte'
  import Lazy from '../components/Lazy.svelte'
  import type { SheetsProps } from '../components/lazy-parts.ts'
  import { copyAll } from '../components/menus.ts'
  import OldChangesSheet from './OldChangesSheet.svelte'
  import ReplacedSheet from './ReplacedSheet.svelte'
  import ReplaceLinkSheet from './ReplaceLinkSheet.svelte'
  import SaveSheet from './SaveSheet.svelte'
  import ShareSheet from './ShareSheet.svelte'
  import type { NewItem } from '../../view.ts'
  import { customName } from '../../i18n/default-names.ts'
  import { textsOf } from '../../i18n/language.svelte.ts'
  import { GENERAL } from '../messages/general.ts'
  import { RECOVERY, forceClusterQuestion } from '../messages/recovery.ts'
  import { SUGGESTIONS } from '../messages/suggestions.ts'

  let { controls, view, name, link, isOpenElsewhere, parts, onaction }: SheetsProps = $props()

  const SERVER = textsOf('server')
  let items = $derived('items' in view.list ? view.list.items : [])

  function add(more: readonly NewItem[], skipped: readonly NewItem[]): void {
    controls.sheet = null
    controls.addImported(more, skipped)
  }

  function onclose(): void {
    controls.sheet = null
  }

  function answerStop(isConfirmed: boolean): void {
    // Share shows how the Stop proceeds, as does the waiting page.
    controls.sheet = isConfirmed && 'items' in view.list ? 'share' : null
    onaction({ do: 'answer-stop', isConfirmed })
  }

  $effect(() => {
    // Another user has stopped the list.
    if (controls.sheet === 'stop-anyway' && view.onServer?.needsConfirmation !== true) controls.sheet = null
    // There is a leader again, so forcing a new cluster is no longer offered.
    if (controls.sheet === 'force-cluster' && !view.recovery?.offer) controls.sheet = null
    // Another user was first, which the notice says.
    if (controls.sheet === 'replace-link' && view.replacement?.isReplaced === true && !view.replacement.isUnderWay) {
      controls.sheet = null
    }
    // The answer is stored, by this tab or another.
    if (controls.sheet === 'old-changes' && !view.replacement?.oldChanges) controls.sheet = null
    // The item's history is no longer available.
    if (controls.sheet === 'history' && view.history(controls.openHistory?.of ?? '') === null) controls.sheet = null
  })
</script>

{#if controls.sheet === 'share' && view.replacement?.isReplaced === true}
  <ReplacedSheet
    replacement={view.replacement}
    hasCopy={'items' in view.list}
    {onaction}
    onsave={() => (controls.sheet = 'save')}
    {onclose}
  />
{:else if controls.sheet === 'replace-link'}
  <ReplaceLinkSheet {view} {onaction} ongoon={() => (controls.sheet = 'force-cluster')} {onclose} />
{:else if controls.sheet === 'share' || controls.sheet === 'new-link'}
  <ShareSheet
    {name}
    {link}
    oncopy={() => {
      controls.sheet = null
      void copyAll(view, controls)
    }}
    serverCopy={view.elsewhere.serverCopy}
    privacy={view.elsewhere.privacy}
    onServer={view.onServer}
    onkeep={(on, encrypt) => onaction({ do: 'keep-on-server', on, encrypt })}
    onreplace={view.replacement && (() => (controls.sheet = 'replace-link'))}
    isNew={controls.sheet === 'new-link'}
    {onclose}
  />
{:else if controls.sheet === 'old-changes' && view.replacement?.oldChanges}
  {const oldChanges = $derived(view.replacement.oldChanges)}
  {const problem = $derived(view.replacement.problem)}
  <OldChangesSheet request={oldChanges} me={view.me} hasFailed={problem === 'not-stored'} {onaction} {onclose} />
{:else if controls.sheet === 'stop-anyway'}
  <AskSheet
    title={SERVER.stopQuestion}
    text={SERVER.stopWarning}
    yes={SERVER.stopAnyway}
    no={GENERAL.cancel}
    onyes={() => answerStop(true)}
    onclose={() => answerStop(false)}
  />
{:else if controls.sheet === 'keys'}
  <KeyboardSheet {onclose} />
{:else if controls.sheet === 'forget'}
  <ForgetSheet
    {name}
    elsewhere={view.elsewhere}
    pending={items.filter(({ status }) => status.is === 'pending').length}
    {isOpenElsewhere}
    onforget={(fromServer) => {
      controls.sheet = null
      onaction({ do: 'forget', list: null, fromServer })
    }}
    {onclose}
  />
{:else if controls.sheet === 'deleted'}
  <DeletedSheet
    items={view.deleted()}
    me={view.me}
    onback={(id) => controls.restore(id)}
    onhistory={(id) => controls.showHistory(id)}
    {onclose}
  />
{:else if controls.sheet === 'history' && controls.openHistory !== null}
  {const { of, from } = $derived(controls.openHistory)}
  {const history = $derived(view.history(of))}
  {#if history !== null}
    <Lazy
      load={parts.history}
      props={{
        history,
        currentText: items.find(({ id }) => id === of)?.text ?? null,
        me: view.me,
        onuse: (text) => {
          controls.sheet = null
          controls.restore(of, text)
          controls.focus(of)
        },
        onclose: () => (controls.sheet = from),
      }}
    />
  {/if}
{:else if controls.sheet === 'clear-suggestions'}
  <AskSheet
    title={SUGGESTIONS.question}
    text={SUGGESTIONS.warning}
    yes={SUGGESTIONS.clear}
    no={GENERAL.cancel}
    onyes={() => {
      controls.sheet = null
      onaction({ do: 'clear-suggestions' })
    }}
    {onclose}
  />
{:else if controls.sheet === 'save'}
  <SaveSheet read={() => ({ name, items })} {onclose} />
{:else if controls.sheet === 'bring-in'}
  <!-- Another file may be dropped on the open sheet. -->
  {#key controls.importSource}
    <Lazy load={parts.bringIn} props={{ what: controls.importSource, items, onadd: add, onclose }} />
  {/key}
{:else if controls.sheet === 'language'}
  <Lazy load={parts.language} props={{ onclose }} />
{:else if controls.sheet === 'force-cluster' && view.recovery?.offer}
  {const [title, text] = $derived(forceClusterQuestion(view.recovery.offer, view.onServer?.isStopped))}
  <AskSheet
    {title}
    {text}
    yes={RECOVERY.yes}
    no={RECOVERY.no}
    isSafe
    onyes={() => {
      controls.sheet = null
      onaction({ do: 'force-cluster' })
    }}
    {onclose}
  />
{:else if controls.sheet === 'name'}
  <FieldSheet
    title={GENERAL.namePrompt}
    label={GENERAL.yourName}
    value={view.me.name}
    act={GENERAL.saveName}
    max={40}
    onkeep={(entered) => {
      controls.sheet = null
      onaction({ do: 'set-name', name: customName(entered, view.me.flag) })
    }}
    {onclose}
  />
{/if}
