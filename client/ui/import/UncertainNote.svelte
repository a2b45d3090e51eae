<script lang="ts">
  /** Asks the user to check a preview that the importer had to guess. */
  import { IMPORT_EXPORT } from '../messages/import-export.ts'

  let { isShown }: { isShown: boolean } = $props()
</script>

<!-- Screen readers announce only changes to a live region that already exists. -->
<div role="status">
  {#if isShown}<p>{IMPORT_EXPORT.uncertain}</p>{/if}
</div>

<style>
  p {
    margin: 0 0 var(--s3);
    padding-inline-start: var(--s2);
    border-inline-start: 3px solid var(--trouble);
    color: var(--ink);
  }
</style>
