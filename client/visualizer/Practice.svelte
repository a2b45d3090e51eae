<script lang="ts">
  /** The practice tutorial, localized. */
  import type { PracticeProps } from '../ui/components/lazy-parts.ts'
  import Scenarios from './Scenarios.svelte'
  import Localized from './Localized.svelte'

  let props: PracticeProps = $props()
</script>

<Localized><Scenarios {...props} /></Localized>
