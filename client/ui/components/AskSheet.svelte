<script lang="ts">
  /** A question with two answers. It says what each of them means. */
  import Said from './UserText.svelte'
  import Sheet from './Sheet.svelte'

  interface Props {
    title: string
    text: string
    yes: string
    no: string
    /** The action loses nothing. */
    isSafe?: boolean
    onyes: () => void
    onclose: () => void
  }
  let { title, text, yes, no, isSafe = false, onyes, onclose }: Props = $props()
</script>

<Sheet {title} {onclose}>
  <p><Said words={text} /></p>
  <div class="acts">
    <!-- svelte-ignore a11y_autofocus: the answer that loses nothing is the one at hand. -->
    <button type="button" class="button" autofocus onclick={onclose}>{no}</button>
    <button type="button" class="button {isSafe ? 'solid' : 'line'}" onclick={onyes}>{yes}</button>
  </div>
</Sheet>

<style>
  p {
    color: var(--ink-2);
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    justify-content: flex-end;
    gap: var(--s2);
    margin-top: var(--s5);
  }
</style>
