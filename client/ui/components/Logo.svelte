<script lang="ts">
  /** The logo: two sails and the waterline. */
  let { size = 30 }: { size?: number } = $props()
</script>

<svg
  viewBox="0 0 24 24"
  style:width="calc({size} * var(--dot))"
  style:height="calc({size} * var(--dot))"
  aria-hidden="true"
>
  <path fill="currentColor" d="M12.6 2.5c4 4 6.3 8.8 6.7 13.7h-6.7z" />
  <path fill="currentColor" opacity=".55" d="M11 7.5v8.7H5.2C7.2 14.2 9.4 11.3 11 7.5z" />
  <path
    fill="none"
    stroke="currentColor"
    stroke-width="2"
    stroke-linecap="round"
    d="M2 20c1.7-1.3 3.3-1.3 5 0s3.3 1.3 5 0 3.3-1.3 5 0 3.3 1.3 5 0"
  />
</svg>

<style>
  svg {
    color: var(--accent);
  }
</style>
