<script lang="ts">
  /** Shows the selected node or message as it is at the playhead, or the list of recent messages. */
  import type { ClusterFrame } from '../../../shared/trace/types.ts'
  import Icon from '../../ui/components/Icon.svelte'
  import UserText from '../../ui/components/UserText.svelte'
  import { NARRATION, roleName } from '../descriptions.ts'
  import { fieldsOf } from '../playback/message-fields.ts'
  import { namesOf } from '../playback/node-names.ts'
  import { nodeIn } from '../playback/queries.ts'
  import { reasonOf } from '../playback/reason.ts'
  import type { Source } from '../source.ts'
  import Fields from './Fields.svelte'
  import { messageFields } from './fields.ts'
  import { currentFlight, deliveryAt, recentFlights } from './flights.ts'
  import MessageList from './MessageList.svelte'
  import NodeDetails from './NodeDetails.svelte'
  import type { Subject } from './selection.svelte.ts'
  import { describeReason, INSPECTOR } from './texts.ts'

  interface Props {
    source: Source
    frame: ClusterFrame
    subject: Subject
    isPlaying: boolean
    /** The scenario asks what happens next, so no receiver's decision is shown. */
    isAsking: boolean
    onselect: (subject: Subject) => void
    onclose: () => void
  }
  let { source, frame, subject, isPlaying, isAsking, onselect, onclose }: Props = $props()

  const id = $props.id()
  let root: HTMLElement
  let heading: HTMLElement

  let nameOf = $derived(namesOf(source.timeline.participants, NARRATION))
  let nodeId = $derived('node' in subject ? subject.node : null)
  let node = $derived(nodeIn(frame, nodeId))
  /** Null for a message that is no longer part of the run. The list is then shown instead. */
  let message = $derived.by(() => {
    // The timeline grows in place.
    void source.until
    const flight = 'message' in subject ? currentFlight(source.timeline, subject.message) : null
    if (flight === null) return null
    const reason = describeReason(reasonOf(source.timeline, flight), flight, nameOf)
    return { flight, reason, fields: messageFields(fieldsOf(source.timeline, flight), nameOf) }
  })
  let delivery = $derived(message && deliveryAt(source.timeline, message.flight, frame.at))
  let sentence = $derived.by(() => {
    if (message === null || delivery === 'notSent') return ''
    if (isAsking) return INSPECTOR.withheld
    return delivery === 'inFlight' && message.flight.arrives !== null
      ? INSPECTOR.onArrival(message.reason)
      : message.reason
  })

  /** Moves the focus to the heading. Screen readers then read the title and the receiver's reason. */
  export function focus(): void {
    root.scrollTop = 0
    heading.focus({ preventScroll: true })
    root.scrollIntoView({ block: 'nearest' })
  }

  export function hasFocus(): boolean {
    return root.contains(document.activeElement)
  }
</script>

<section aria-label={INSPECTOR.title} bind:this={root}>
  <header>
    <h2 tabindex="-1" aria-describedby={sentence === '' ? undefined : id} bind:this={heading}>
      {#if nodeId !== null}
        <b><UserText text={nameOf(nodeId)} /></b>
        {#if node !== null}<span>{roleName(node)}</span>{/if}
      {:else if message !== null && delivery !== null}
        <b translate="no">{message.flight.type}</b>
        <span>
          <UserText text={INSPECTOR.route(nameOf(message.flight.from), nameOf(message.flight.to))} /> ·
          {INSPECTOR[delivery]}
        </span>
      {:else}
        <b>{INSPECTOR.messages}</b>
      {/if}
    </h2>
    <button type="button" class="close" aria-label={INSPECTOR.close} onclick={onclose}><Icon name="close" /></button>
  </header>
  {#if nodeId !== null}
    {#if node === null || node.state === 'unknown'}
      <p>{INSPECTOR.unknownNode}</p>
    {:else}
      <NodeDetails {node} at={frame.at} {nameOf} {isPlaying} />
    {/if}
  {:else if message !== null}
    {#if delivery !== 'notSent'}
      <Fields fields={message.fields} />
      <p {id}><UserText text={sentence} /></p>
    {/if}
    <button type="button" class="all" onclick={() => onselect({ list: true })}>{INSPECTOR.allMessages}</button>
  {:else}
    <MessageList
      flights={recentFlights(source.timeline, frame.at)}
      {nameOf}
      onselect={(flight) => onselect({ message: flight })}
    />
  {/if}
</section>

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: 0.375rem;
    min-height: 0;
    padding: 0 var(--inspector-inset, var(--s3)) var(--s2);
    border-radius: inherit;
    background: var(--raised);
    font-size: var(--text-s);
    line-height: 1.4;
    overflow: auto;
    overscroll-behavior: contain;
    scroll-padding-top: 2.75rem;
    /* On a phone, the playback buttons cover the bottom of the window. */
    scroll-margin-bottom: 4.5rem;
  }
  header {
    position: sticky;
    top: 0;
    display: flex;
    align-items: start;
    justify-content: space-between;
    margin-bottom: -0.375rem;
    background: inherit;
  }
  h2 {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--s2);
    min-width: 0;
    margin: 0;
    padding-block: 0.625rem 0.375rem;
    color: var(--ink-2);
    font: inherit;
    outline: none;
  }
  b {
    color: var(--ink);
    font-size: var(--text-m);
    font-weight: 640;
    overflow-wrap: anywhere;
  }
  button {
    border: 0;
    background: none;
    cursor: pointer;
  }
  .close {
    flex: none;
    display: grid;
    place-items: center;
    width: 2.5rem;
    height: 2.5rem;
    margin-inline-end: -0.625rem;
    padding: 0;
    border-radius: var(--r2);
    color: var(--ink-2);
    outline-offset: -4px;
  }
  .close:hover {
    color: var(--ink);
  }
  .all {
    justify-self: start;
    min-height: 1.5rem;
    padding: 0;
    color: var(--accent);
    font: inherit;
    font-weight: 560;
  }
  p {
    text-wrap: pretty;
  }
</style>
