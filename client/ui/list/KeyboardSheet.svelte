<script lang="ts">
  /** All keyboard shortcuts, and the switch for those without a modifier key. */
  import { isMac } from '../browser/clipboard-and-files.ts'
  import { settings } from '../settings.svelte.ts'
  import Sheet from '../components/Sheet.svelte'
  import { GENERAL } from '../messages/general.ts'
  import { keyLabel } from '../messages/keys.ts'
  import { shortcutGroups } from '../messages/shortcuts.ts'

  let { onclose }: { onclose: () => void } = $props()
</script>

<Sheet title={GENERAL.keyboard} wide {onclose}>
  <div class="columns">
    {#each shortcutGroups() as group (group.title)}
      <section>
        <h3 class="sea">{group.title}</h3>
        <dl>
          {#each group.keys as [what, ...keys] (what)}
            <div>
              <dt>{what}</dt>
              <dd dir="ltr">
                {#each keys as key (key)}<kbd>{keyLabel(key, isMac)}</kbd>{/each}
              </dd>
            </div>
          {/each}
        </dl>
      </section>
    {/each}
  </div>
  <label class="single"><input type="checkbox" bind:checked={settings.singleKeys} />{GENERAL.singleKeys}</label>
</Sheet>

<style>
  .columns {
    display: grid;
    grid-template-columns: repeat(3, 1fr);
    gap: 0 2.5rem;
  }
  h3 {
    margin: 0 0 0.25rem;
    font-weight: 400;
    font-size: 1.125rem;
    color: var(--ink-2);
  }
  dl > div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: flex-end;
    gap: 0 var(--s2);
    min-height: 2.25rem;
    border-bottom: 1px solid var(--hairline);
  }
  dl > div:last-child {
    border: 0;
  }
  dt {
    flex: 1 1 min(8rem, 100%);
  }
  dd {
    display: flex;
    gap: 0.25rem;
  }
  .single {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-height: 2.75rem;
    margin: var(--s3) 0 calc(-1 * var(--s3));
    width: fit-content;
    color: var(--ink-2);
    cursor: pointer;
  }
  .single input {
    width: 1.125rem;
    height: 1.125rem;
    margin: 0;
    accent-color: var(--accent);
  }
  @media (max-width: 40rem) {
    .columns {
      grid-template-columns: 1fr;
      gap: 1.25rem;
    }
  }
</style>
