<script lang="ts">
  /**
   * What a user can do with a list whose link was replaced: open the new link, save the copy, or continue it under
   * another link.
   */
  import FieldSheet from '../components/FieldSheet.svelte'
  import type { Action, Replacement } from '../../view.ts'
  import { textsOf } from '../../i18n/language.svelte.ts'
  import { problemText } from '../messages/front.ts'
  import { GENERAL } from '../messages/general.ts'

  interface Props {
    replacement: Replacement
    /** False for a newcomer, who has no copy. */
    hasCopy: boolean
    onaction: (action: Action) => void
    onsave: () => void
    onclose: () => void
  }
  let { replacement, hasCopy, onaction, onsave, onclose }: Props = $props()

  const TEXTS = textsOf('replaceLink')
  let { problem, obstacle } = $derived(replacement)
  let linkProblem = $derived.by(() => {
    if (problem === null || problem === 'not-stored') return null
    return problem === 'old-link' ? TEXTS.oldLink : problemText(problem)
  })
</script>

<FieldSheet
  title={TEXTS.paste}
  label={TEXTS.paste}
  act={GENERAL.open}
  problem={linkProblem}
  onkeep={(link) => onaction({ do: 'open-new-link', link })}
  {onclose}
>
  {#if hasCopy}
    {#if obstacle !== 'guest'}<p>{TEXTS.pasteHelp}</p>{/if}
    <p class="own">{obstacle === 'guest' ? TEXTS.guest : TEXTS.ownHelp}</p>
    <div class="acts">
      <button type="button" class="button line" onclick={onsave}>{GENERAL.saveACopy}…</button>
      {#if obstacle !== 'guest'}
        <button type="button" class="button line" onclick={() => onaction({ do: 'own-link' })}>{TEXTS.own}</button>
      {/if}
    </div>
    {#if problem === 'not-stored'}<p class="trouble" role="alert">{TEXTS.failed}</p>{/if}
  {/if}
</FieldSheet>

<style>
  p {
    color: var(--ink-2);
  }
  .own {
    margin-top: var(--s4);
    padding-top: var(--s4);
    border-top: 1px solid var(--hairline);
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
    margin-top: var(--s3);
  }
  .trouble {
    margin-top: var(--s3);
    color: var(--trouble);
  }
</style>
