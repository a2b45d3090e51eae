<script lang="ts">
  /** Decorative depth contours behind the cluster diagram. */
</script>

<svg viewBox="0 0 400 100" preserveAspectRatio="none" aria-hidden="true">
  <path class="deep" d="M-10 66C80 44 150 92 240 84S350 58 420 78V110H-10z" />
  <path class="contour" d="M-10 66C80 44 150 92 240 84S350 58 420 78" />
  <path class="contour" d="M-10 22C70 40 130 4 230 12S350 38 420 20" />
</svg>

<style>
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
  }
  .contour {
    fill: none;
    stroke: var(--contour);
    stroke-width: 1;
    opacity: 0.8;
    vector-effect: non-scaling-stroke;
  }
  .deep {
    fill: var(--deep);
  }
  @media (forced-colors: active) {
    svg {
      display: none;
    }
  }
</style>
