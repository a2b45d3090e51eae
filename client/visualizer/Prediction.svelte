<script lang="ts">
  /** A step's question about what happens next, with a button for each answer. */
  import type { Question } from './practice/scenario-steps.ts'

  interface Props {
    question: Question | null
    /** The index of the answer that the user chose. */
    prediction: number | null
    onpredict: (answer: number) => void
  }
  let { question, prediction, onpredict }: Props = $props()

  const id = $props.id()
</script>

<!-- A live region must exist before its text does, or screen readers do not announce it. -->
<div class="question" {id} aria-live="polite">{question?.text ?? ''}</div>
{#if question !== null}
  <div class="answers" role="group" aria-labelledby={id}>
    {#each question.answers as answer, nth (nth)}
      <button
        type="button"
        class="button small {nth === prediction ? 'solid' : 'line'}"
        aria-pressed={nth === prediction}
        onclick={() => onpredict(nth)}
      >
        {answer}
      </button>
    {/each}
  </div>
{/if}

<style>
  .question {
    font-weight: 620;
    line-height: 1.375;
  }
  .question:not(:empty) {
    margin: var(--s3) 0 var(--s2);
  }
  .answers {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s1) var(--s2);
  }
  button {
    text-align: start;
    white-space: normal;
  }
  @media (max-width: 63.99rem) {
    .question:not(:empty) {
      margin: var(--s1) 0;
    }
  }
</style>
