<script lang="ts">
  /**
   * Shown until the list arrives: first that the page is searching for peers, then why it is still waiting and what the
   * user can do.
   */
  import { onMount } from 'svelte'
  import Icon from '../components/Icon.svelte'
  import { linksAtOtherOrigins } from '../list/phone-links.ts'
  import Lazy from '../components/Lazy.svelte'
  import { currentAddress } from '../../tab/print-address.ts'
  import type { WaitReason, View, Action } from '../../view.ts'
  import { textsOf } from '../../i18n/language.svelte.ts'
  import { sentences, GENERAL } from '../messages/general.ts'
  import { iceProblemText } from '../messages/ice-problems.ts'

  interface Props {
    view: View
    onremind: () => void
    /** Asks for the link that replaced this one. */
    onpaste: () => void
    onaction: (action: Action) => void
  }
  let { view, onremind, onpaste, onaction }: Props = $props()

  const REPLACE_LINK = textsOf('replaceLink')

  /** Null while the page is still searching for peers. */
  let why = $derived(view.list.at === 'waiting' ? view.list.why : null)
  let iceProblem = $derived(view.clusterView.iceProblem ?? null)
  let { onServer } = $derived(view)

  const REASONS: { readonly [why in WaitReason]: readonly [string, string] } = $derived({
    nobody: [GENERAL.waiting, GENERAL.waitingMore],
    networks: [
      GENERAL.unreachable,
      sentences(iceProblem === null ? GENERAL.unreachableHelp : iceProblemText(iceProblem), GENERAL.unreachableMore),
    ],
    'other-tab': [GENERAL.otherTab, GENERAL.otherTabMore],
    older: [GENERAL.older, GENERAL.olderMore],
    browser: [GENERAL.noWebRtc, GENERAL.noWebRtcMore],
    server: [GENERAL.noServer, GENERAL.noServerMore],
    full: [GENERAL.full, GENERAL.fullMore],
    room: [GENERAL.roomLink, GENERAL.roomLinkMore],
    replaced: [REPLACE_LINK.replaced, REPLACE_LINK.ask],
  })

  /**
   * Other origins of this computer that may have stored the list. Fetched up front, so that the answer causes no layout
   * shift.
   */
  const elsewhere = linksAtOtherOrigins(currentAddress().href)

  const keeperOffer = async () => (await import('../list/KeeperOffer.svelte')).default

  const QUIET_MS = 400
  let long = $state(false)
  onMount(() => {
    const timer = setTimeout(() => (long = true), QUIET_MS)
    return () => clearTimeout(timer)
  })
</script>

<div class="wait">
  {#if why === null}
    <h1 class={['sea', { quiet: !long }]}>{GENERAL.looking}</h1>
  {:else}
    <h1 class="sea">{REASONS[why][0]}</h1>
    <p>{REASONS[why][1]}</p>
    {#if why === 'nobody'}
      {#await elsewhere then links}
        {#if links.length > 0}
          <p class="here">{GENERAL.otherAddresses}</p>
          <div class="acts">
            {#each links as link (link)}<a class="button solid" href={link} dir="ltr">{new URL(link).host}</a>{/each}
          </div>
        {/if}
      {/await}
    {/if}
    <div class="acts">
      {#if why === 'nobody'}
        <button type="button" class="button line" onclick={onremind}><Icon name="copy" />{GENERAL.copyReminder}</button>
      {:else if why === 'replaced'}
        <button type="button" class="button line" onclick={onpaste}>{REPLACE_LINK.paste}</button>
      {/if}
      <a class="button text" href="./">{GENERAL.goToMyLists}</a>
    </div>
    {#if why === 'nobody' && onServer !== null}
      <div class="server">
        <Lazy
          load={keeperOffer}
          props={{
            copy: onServer,
            privacy: view.elsewhere.privacy,
            isWaiting: true,
            onkeep: (on, encrypt) => onaction({ do: 'keep-on-server', on, encrypt }),
          }}
        />
      </div>
    {/if}
  {/if}
</div>

<style>
  .wait {
    padding-top: calc(24vh - 5rem);
  }
  .wait > * {
    margin-inline-start: var(--lead);
  }
  h1 {
    margin-bottom: 0.5rem;
    font-size: 1.875rem;
    font-weight: 400;
    line-height: 1.25;
  }
  .quiet {
    visibility: hidden;
  }
  p {
    max-width: 33rem;
    color: var(--ink-2);
    font-size: var(--text-row);
    line-height: 1.5;
    text-wrap: balance;
  }
  .here {
    margin-top: 1.5rem;
  }
  .here + .acts {
    margin-top: 0.75rem;
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: 0.5rem;
    margin-top: 1.5rem;
  }
  .server {
    max-width: 33rem;
    margin-top: 2.5rem;
  }
  @media (max-width: 40rem) {
    .wait {
      padding-top: calc(16vh - 1.75rem);
    }
    .wait > * {
      margin-inline: var(--lead);
    }
  }
</style>
