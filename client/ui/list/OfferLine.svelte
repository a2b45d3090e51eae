<script lang="ts">
  /** The user's refused version of an item or of the list's name, with the buttons that decide about it. */
  import ConflictActions from './ConflictActions.svelte'
  import type { Controls } from './controls.svelte.ts'
  import type { ItemId, OwnVersion } from '../../view.ts'
  import { editConflictText } from '../messages/edit-conflict.ts'
  import { GENERAL } from '../messages/general.ts'
  import { ITEM } from '../messages/items.ts'
  import { RECOVERY } from '../messages/recovery.ts'

  interface Props {
    id: ItemId
    version: OwnVersion
    controls: Controls
  }
  let { id, version, controls }: Props = $props()
</script>

<ConflictActions
  text={editConflictText(id, version)}
  use={version.text === null ? GENERAL.delete : ITEM.useMine}
  keep={RECOVERY.keepThis}
  onuse={() => controls.action({ do: 'use-other', id })}
  onkeep={() => controls.action({ do: 'keep-this', id })}
/>
