<script lang="ts">
  /**
   * The share dialog: copy the share link, open it in another tab, or scan it as a QR code. On phones, the system's
   * share sheet is offered first. On localhost, it shows a link that works from other devices.
   */
  import { onMount, untrack } from 'svelte'
  import Icon from '../components/Icon.svelte'
  import { requestPersistence } from '../../tab/persistent-storage.ts'
  import { copyText, narrow } from '../browser/clipboard-and-files.ts'
  import type { ShareProps } from '../components/lazy-parts.ts'
  import KeeperOffer from './KeeperOffer.svelte'
  import { linkMessage, phoneLinks, willWarn } from './phone-links.ts'
  import type { QrCode } from './qr-code.ts'
  import Sheet from '../components/Sheet.svelte'
  import { textsOf } from '../../i18n/language.svelte.ts'
  import { shareTitles, GENERAL } from '../messages/general.ts'
  import { IMPORT_EXPORT } from '../messages/import-export.ts'
  import { whoCanRead } from '../messages/share.ts'

  let {
    name,
    link,
    oncopy,
    serverCopy,
    privacy,
    onServer,
    onkeep,
    onreplace,
    isNew = false,
    onclose,
  }: ShareProps = $props()

  const REPLACE_LINK = textsOf('replaceLink')

  /** Links that work from other devices, best first. Null while loading. */
  let links = $state.raw<readonly string[] | null>(null)
  let code = $state.raw<QrCode | null>(null)
  let isLarge = $state(false)
  let best = $derived(links?.[0] ?? link)
  let second = $derived(links?.[1] ?? null)
  let isReachable = $derived(links === null || links.length > 0)

  const loading = untrack(() => phoneLinks(link)).then((found) => (links = found))

  onMount(() => {
    // Sharing shows that the list matters to the user, so ask for persistent storage now.
    void requestPersistence()
    void drawCode()
  })

  async function drawCode(): Promise<void> {
    if ((await loading).length === 0) return
    // The QR module may fail to load while the server is unreachable. The link is still shown.
    const qrModule = await import('./qr-code.ts').catch(() => null)
    code = qrModule?.qrCode(best) ?? null
  }

  const COPIED_MS = 2_000
  let copied = $state<boolean | null>(null)
  let timer: ReturnType<typeof setTimeout> | undefined
  let canSend = 'share' in navigator && matchMedia('(pointer: coarse)').matches
  let shownLink = $derived(links === null ? '…' : shortened(best))

  /**
   * Elides the middle of the secret. The displayed link only has to be recognizable, because the button copies the full
   * one.
   */
  function shortened(whole: string): string {
    const bare = whole.replace(/^https?:\/\//, '')
    const [site, secret = ''] = bare.split('#')
    return secret.length > 14 ? `${site}#${secret.slice(0, 6)}…${secret.slice(-6)}` : bare
  }

  async function copy(text: string): Promise<void> {
    copied = await copyText(text)
    clearTimeout(timer)
    timer = setTimeout(() => (copied = null), copied ? COPIED_MS : 3 * COPIED_MS)
  }

  async function copyBest(): Promise<void> {
    // Safari allows copying only during the press, so wait only if necessary.
    if (links === null) await loading
    await copy(linkMessage(best))
  }

  async function send(): Promise<void> {
    if (links === null) await loading
    // Rejects when the user cancels, which is not an error.
    navigator
      .share({ title: name, url: best, ...(willWarn(best) && { text: GENERAL.certificateWarningInMessage }) })
      .catch(() => {})
  }
</script>

{#snippet scan()}
  {#if isReachable}
    <div class={['phone', { large: isLarge }]}>
      <div class="code">
        {#if code !== null}
          <svg
            viewBox="0 0 {code.size} {code.size}"
            role="img"
            aria-label={GENERAL.qrCode}
            shape-rendering="crispEdges"
          >
            <path d={code.path} />
          </svg>
        {/if}
      </div>
      <div>
        <p class="sea">{GENERAL.scanWithPhone}</p>
        {#if willWarn(best)}<p class="warns">{GENERAL.certificateWarning}</p>{/if}
      </div>
    </div>
  {:else}
    <p class="sea alone">{GENERAL.openOnAnotherDevice}</p>
  {/if}
{/snippet}

<Sheet {...shareTitles(name)} {onclose}>
  {#if isNew}<p class="new" role="status">{REPLACE_LINK.isNew}</p>{/if}
  {#if canSend}
    <div class="send">
      <button type="button" class="button solid" onclick={send}><Icon name="send" />{GENERAL.send}</button>
      {#if oncopy !== undefined}
        <button type="button" class="button line" onclick={oncopy}>
          {IMPORT_EXPORT.copyAsText}
        </button>
      {/if}
    </div>
  {/if}
  {#if !narrow.matches}{@render scan()}{/if}
  <div class="box">
    <code dir="ltr" title={links === null ? null : best}>{shownLink}</code>
    <!-- svelte-ignore a11y_autofocus: this is the dialog's main control. -->
    <button type="button" class="button solid copy" autofocus onclick={copyBest}>
      <Icon name={copied === true ? 'check' : 'copy'} />
      <span class="label">
        <span class={{ away: copied === true }}>{GENERAL.copyLink}</span>
        <span class={{ away: copied !== true }} aria-hidden={copied !== true}>{GENERAL.copied}</span>
      </span>
    </button>
  </div>
  {#if copied === false}<p class="fine trouble" role="alert">{GENERAL.notCopied}</p>{/if}
  {#if second !== null}
    <p class="fine">
      {GENERAL.ifThatDoesNotOpen}
      {new URL(second).host}
      <button type="button" class="button small text" onclick={() => copy(linkMessage(second))}>{GENERAL.copy}</button>
    </p>
  {/if}
  {#if onServer && onServer.is !== 'unreachable' && onkeep !== undefined}
    <KeeperOffer copy={onServer} {privacy} {onkeep} />
  {/if}
  <!-- On a phone, the code would push the link and the keeper off the screen. -->
  {#if narrow.matches}{@render scan()}{/if}
  <p class="acts">
    {#if oncopy !== undefined && !canSend}
      <button type="button" class="button small text" onclick={oncopy}>{IMPORT_EXPORT.copyAsText}</button>
    {/if}
    <a class="button small text" href={link} target="_blank" rel="noopener">{GENERAL.openAnotherTab}</a>
    {#if code !== null}
      <button type="button" class="button small text" aria-pressed={isLarge} onclick={() => (isLarge = !isLarge)}>
        {GENERAL.enlarge}
      </button>
    {/if}
    {#if onreplace !== undefined}
      <button type="button" class="button small text" onclick={onreplace}>{REPLACE_LINK.action}…</button>
    {/if}
  </p>
  <p class="fine">{whoCanRead(serverCopy, onServer, privacy)}</p>
</Sheet>

<style>
  .new {
    margin-bottom: var(--s4);
    font-weight: 600;
  }
  .send {
    display: grid;
    grid-auto-columns: 1fr;
    grid-auto-flow: column;
    gap: var(--s2);
    margin-bottom: var(--s4);
  }
  .send .button {
    min-height: 2.75rem;
  }
  .phone {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 1.25rem;
    margin: var(--s1) 0 1.25rem;
  }
  /* Dark on white in both themes, because some phones cannot scan anything else. Its space is reserved before it is drawn. */
  .code {
    width: 12.5rem;
    aspect-ratio: 1;
    border: 1px solid var(--hairline);
    border-radius: var(--r3);
    background: #fff;
    overflow: hidden;
  }
  .code svg {
    display: block;
    fill: #12252e;
  }
  .sea {
    font-size: 1.25rem;
    line-height: 1.3;
    text-wrap: balance;
  }
  .alone {
    margin: var(--s1) 0 1.25rem;
    color: var(--ink-2);
  }
  .warns {
    margin-top: var(--s3);
    text-wrap: pretty;
    color: var(--ink-2);
  }
  .large {
    grid-template-columns: 1fr;
  }
  .large .code {
    width: 100%;
  }
  .box {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: flex-end;
    column-gap: var(--s2);
    min-height: 2.75rem;
    padding-block: 0.25rem;
    padding-inline: var(--s3) 0.3125rem;
    border: 1px solid var(--edge);
    border-radius: var(--r2);
    background: var(--paper);
  }
  code {
    flex: 1 1 min(8rem, 100%);
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
    font: 400 var(--text-s) / 1.4 var(--mono);
    color: var(--ink-2);
  }
  .copy {
    min-height: 2.125rem;
    border-radius: 0.375rem;
    font-size: var(--text-s);
  }
  /* Both labels are stacked, so that the button keeps its size. */
  .label {
    display: grid;
  }
  .label > span {
    grid-area: 1 / 1;
    text-align: center;
  }
  .label > .away {
    visibility: hidden;
  }
  .fine {
    margin-top: var(--r3);
    font-size: var(--text-s);
    color: var(--ink-2);
  }
  .trouble {
    color: var(--trouble);
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s1);
    margin: var(--s1) calc(-1 * var(--s2)) 0;
  }
  @media (max-width: 40rem) {
    .phone {
      grid-template-columns: minmax(0, 1fr);
      justify-items: center;
      gap: var(--s3);
      text-align: center;
    }
    .phone,
    .alone {
      margin-block: var(--s5) var(--s2);
    }
    /* With a large font size, the QR code would be wider than the phone and push the link off screen. */
    .code {
      width: min(12.5rem, 100%, 30dvh);
    }
  }
</style>
