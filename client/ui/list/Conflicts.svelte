<script lang="ts">
  /** The losing versions of conflicts, each with a button to apply it. Shown in the item's row or standalone. */
  import ConflictActions from './ConflictActions.svelte'
  import type { Controls } from './controls.svelte.ts'
  import type { ShownConflict } from '../../view.ts'
  import { conflictTexts, keepLabel } from '../messages/recovery.ts'

  let { conflicts, controls }: { conflicts: readonly ShownConflict[]; controls: Controls } = $props()
</script>

{#each conflicts as conflict (conflict.id)}
  {const [text, use] = $derived(conflictTexts(conflict, controls.offline.device))}
  <ConflictActions
    {text}
    {use}
    keep={keepLabel(conflict)}
    onuse={() => controls.action({ do: 'use-conflicting', conflict: conflict.id })}
    onkeep={() => controls.action({ do: 'dismiss-conflict', conflict: conflict.id })}
  />
{/each}
