<script lang="ts">
  /** A labelled checkbox that is large enough to tap. */
  interface Props {
    label: string
    checked: boolean
    isDestructive?: boolean
    disabled?: boolean
  }
  let { label, checked = $bindable(), isDestructive = false, disabled = false }: Props = $props()
</script>

<label><input type="checkbox" class={{ destructive: isDestructive }} bind:checked {disabled} />{label}</label>

<style>
  label {
    display: flex;
    align-items: center;
    gap: var(--s3);
    min-height: 2.75rem;
    margin-top: var(--s2);
    text-wrap: balance;
    cursor: pointer;
  }
  input {
    flex: none;
    width: 1.25rem;
    height: 1.25rem;
    margin: 0;
    accent-color: var(--accent);
  }
  .destructive {
    accent-color: var(--trouble);
  }
</style>
