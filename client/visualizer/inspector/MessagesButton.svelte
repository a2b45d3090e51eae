<script lang="ts">
  /** Opens the inspector's list of messages. `isCompact`: only the icon is visible. */
  import ToolIcon from '../ToolIcon.svelte'
  import { INSPECTOR } from './texts.ts'

  let { isCompact, onclick }: { isCompact: boolean; onclick: () => void } = $props()
</script>

<button
  type="button"
  class={['button small line', { compact: isCompact }]}
  title={isCompact ? INSPECTOR.messages : null}
  data-messages
  {onclick}
>
  <ToolIcon name="message" size={16} /><span>{INSPECTOR.messages}</span>
</button>

<style>
  button {
    gap: 0.375rem;
    background: var(--raised);
  }
  .compact {
    width: 32px;
    min-height: 32px;
    padding: 0;
    border-radius: 50%;
  }
  .compact span {
    position: absolute;
    width: 1px;
    overflow: hidden;
    clip-path: inset(50%);
    white-space: nowrap;
  }
  @media (max-width: 63.99rem) {
    .compact {
      width: 40px;
      min-height: 40px;
    }
  }
  @media print {
    button {
      display: none;
    }
  }
</style>
