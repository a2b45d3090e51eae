<script lang="ts">
  /** Toolbar that injects faults and edits into the selected nodes, at the displayed time. */
  import type { NodeId } from '../../shared/raft/types.ts'
  import type { UserAction, ClusterFrame } from '../../shared/trace/types.ts'
  import { toolsFor, type Tool } from './tools.ts'
  import ToolIcon from './ToolIcon.svelte'
  import type { ToolIconName } from './icons.ts'
  import { TOOLS } from './descriptions.ts'

  interface Props {
    frame: ClusterFrame
    chosen: ReadonlySet<NodeId>
    /** Whether the toolbar is expanded. On a phone it then appears at the bottom. */
    open: boolean
    without: readonly ToolIconName[]
    onactions: (actions: readonly UserAction[]) => void
  }
  let { frame, chosen, open, without, onactions }: Props = $props()

  let tools = $derived(toolsFor(frame, chosen))
  let ofBoats = $derived(tools.ofBoats.filter(({ sign }) => !without.includes(sign)))
  let bar: HTMLElement
  /** Roving tabindex: the button that Tab reaches. Arrow keys move to the others. */
  let current = $state(0)

  function onkeydown(event: KeyboardEvent): void {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return
    const buttons = [...bar.querySelectorAll('button')]
    const targetByKey: { readonly [key: string]: number } = {
      ArrowLeft: current - 1,
      ArrowRight: current + 1,
      Home: 0,
      End: buttons.length - 1,
    }
    const goal = targetByKey[event.key]
    if (goal === undefined) return
    event.preventDefault()
    current = (goal + buttons.length) % buttons.length
    buttons[current]?.focus()
  }
</script>

<!-- `aria-disabled` lets a button keep the focus when it becomes unavailable. -->
{#snippet button({ sign, label, actions }: Tool, nth: number)}
  <button
    type="button"
    tabindex={nth === current ? 0 : -1}
    aria-disabled={actions.length === 0}
    {onkeydown}
    onfocus={() => (current = nth)}
    onclick={() => actions.length > 0 && onactions(actions)}
  >
    <ToolIcon name={sign} />{label}
  </button>
{/snippet}

<p class={{ open, moot: chosen.size > 0 }}>{TOOLS.hint}</p>
<div class={['tools', { open }]} role="toolbar" aria-label={TOOLS.toolbar} bind:this={bar}>
  {#each ofBoats as tool, nth (nth)}{@render button(tool, nth)}{/each}
  <hr />
  {#each tools.ofAll as tool, nth (nth)}{@render button(tool, ofBoats.length + nth)}{/each}
</div>

<style>
  .tools {
    position: relative;
    grid-row: 4;
    display: flex;
    gap: 2px;
    max-width: calc(100% - 1rem);
    margin: 0 auto var(--s4);
    padding: 0.25rem;
    border-radius: 0.75rem;
    background: var(--raised);
    box-shadow: var(--lift-1);
  }
  p {
    position: relative;
    grid-row: 3;
    justify-self: center;
    margin-bottom: 0.25rem;
    padding: 0.125rem 0.25rem 0;
    border-radius: 0.375rem;
    /* The partition line may run behind the hint. */
    background: color-mix(in srgb, var(--water) 80%, transparent);
    color: var(--ink-2);
    font-size: var(--text-xs);
    text-align: center;
  }
  .moot {
    visibility: hidden;
  }
  button {
    display: grid;
    justify-items: center;
    align-content: start;
    gap: 0.1875rem;
    min-width: 3rem;
    max-width: 5.25rem;
    padding: 0.4375rem 0.375rem 0.375rem;
    border: 0;
    border-radius: 0.5rem;
    background: none;
    color: var(--ink);
    font: 500 var(--text-xs) / 1.2 var(--sans);
    cursor: pointer;
  }
  button:hover:not([aria-disabled='true']) {
    background: var(--hover);
  }
  button[aria-disabled='true'] {
    color: var(--ink-3);
    cursor: default;
  }
  button[aria-disabled='true'] > :global(svg) {
    opacity: 0.6;
  }
  hr {
    width: 1px;
    height: auto;
    margin: 0.375rem 0.25rem;
    border: 0;
    background: var(--hairline);
  }
  @media (max-width: 63.99rem) {
    .tools,
    p {
      display: none;
    }
    .tools.open {
      position: fixed;
      height: 9rem;
      inset: auto 0 calc(4rem + env(safe-area-inset-bottom));
      z-index: 4;
      display: grid;
      grid-template-columns: repeat(5, 1fr);
      max-width: none;
      margin: 0;
      padding: 1.75rem var(--s2) var(--s2);
      border-radius: var(--r3) var(--r3) 0 0;
      box-shadow: 0 -6px 20px rgb(18 37 46 / 0.08);
    }
    p.open {
      position: fixed;
      inset: auto 0 calc(11.25rem + env(safe-area-inset-bottom));
      z-index: 5;
      display: block;
    }
    button {
      min-width: 0;
      max-width: none;
      min-height: 3.25rem;
    }
    hr {
      display: none;
    }
  }
</style>
