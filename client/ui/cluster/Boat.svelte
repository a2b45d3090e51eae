<script lang="ts">
  /**
   * A tab's icon, a boat whose shape shows the Raft role without relying on colour. Two sails: follower. Hollow dashed
   * sails: candidate. Taller, with a pennant: leader. Hollow pennant: leader of an older term. Mainsail only: learner.
   * Bare mast with two bars: paused. Dashed without sails: disconnected. A question mark for sails: unknown. The keeper
   * is a lighthouse, lit while it leads.
   */
  import type { Hue } from '../../view.ts'

  interface Props {
    is:
      | 'follower'
      | 'candidate'
      | 'leader'
      | 'old'
      | 'learner'
      | 'paused'
      | 'unknown'
      | 'lost'
      | 'keeper'
      | 'keeper-leads'
    hue: Hue | 'pending'
    /**
     * In px. Defaults to the size used in the page header, where the leader's boat is drawn larger in the same space.
     */
    size?: number | null
  }
  let { is, hue, size = null }: Props = $props()
</script>

<svg
  class={[`boat ${is}`, { large: is === 'leader' && size === null }]}
  viewBox="0 0 24 24"
  style:--hue="var(--{hue})"
  style:width={size === null ? null : `calc(${size} * var(--dot))`}
  style:height={size === null ? null : `calc(${size} * var(--dot))`}
  aria-hidden="true"
>
  {#if is === 'keeper' || is === 'keeper-leads'}
    <path class="main" d="M9.4 8.6h5.2L16.4 21H7.6z" />
    <path
      class="hull"
      d="M3 21h18v1.6a1.4 1.4 0 0 1-1.4 1.4H4.4A1.4 1.4 0 0 1 3 22.6zM8.2 7.4h7.6v1.5H8.2zM9.6 3.2 12 .8l2.4 2.4zM9 12.2h6l.4 2.8H8.6z"
    />
    <path class="lamp" d="M10.2 3.8h3.6v3.2h-3.6z" />
    {#if is === 'keeper-leads'}<path class="beams" d="M16 4.6 22 2.6M16 6.2l6 2M8 4.6 2 2.6M8 6.2l-6 2" />{/if}
  {:else}
    <path
      class="mast"
      d={is === 'unknown' ? 'M8.6 6.4a3.4 3.4 0 1 1 5 3c-1 .6-1.6 1.2-1.6 2.6M12 15v.4' : 'M12 2v16.4'}
    />
    {#if is !== 'lost' && is !== 'paused' && is !== 'unknown'}
      <path class="main" d="M13 3.4c4 4 6.2 8.4 6.7 13.2H13z" />
      {#if is !== 'learner'}
        <path class="jib" d="M11 6.4v10.2H4.8C7.4 14 9.8 10.6 11 6.4z" />
      {/if}
    {/if}
    <path class="hull" d="M2.4 18.4h19.2l-2 4.1A2.6 2.6 0 0 1 17.2 24H6.8a2.6 2.6 0 0 1-2.4-1.5z" />
  {/if}
  {#if is === 'leader' || is === 'old'}
    <path class="pennant" d="M12.4-1 4.8 1.3l7.6 2.3z" />
  {:else if is === 'paused'}
    <path class="bars" d="M16 8v6M20 8v6" />
  {/if}
</svg>

<style>
  .boat {
    width: calc(26 * var(--dot));
    height: calc(26 * var(--dot));
    overflow: visible;
  }
  .large {
    scale: 1.25;
    transform-origin: bottom;
  }
  .hull {
    fill: var(--ink);
  }
  .main,
  .jib {
    fill: var(--hue, var(--ink-2));
  }
  .jib {
    opacity: 0.55;
  }
  .mast {
    stroke: var(--ink);
    stroke-width: 1.2;
    stroke-linecap: round;
  }
  .pennant {
    fill: var(--pennant);
  }
  .old .pennant {
    fill: none;
    stroke: var(--pennant);
    stroke-width: 1;
  }
  .lamp {
    fill: none;
    stroke: var(--ink);
    stroke-width: 1;
  }
  .keeper-leads .lamp {
    fill: var(--pennant);
  }
  .beams {
    stroke: var(--pennant);
    stroke-width: 1.4;
    stroke-linecap: round;
  }
  .bars {
    stroke: var(--ink);
    stroke-width: 2;
    stroke-linecap: round;
  }
  .candidate :is(.main, .jib) {
    fill: none;
    stroke: var(--candidate);
    stroke-width: 1.2;
    stroke-dasharray: 2 1.6;
    opacity: 1;
  }
  .unknown .mast {
    fill: none;
    stroke-width: 1.8;
  }
  .lost .hull {
    fill: none;
    stroke: var(--lost);
    stroke-width: 1.2;
    stroke-dasharray: 2.2 1.8;
  }
  .lost .mast {
    stroke: var(--lost);
    stroke-dasharray: 2 1.6;
  }
  @media (max-width: 40rem) {
    .boat {
      width: 22px;
      height: 22px;
    }
  }
  @media (forced-colors: active) {
    .boat {
      forced-color-adjust: none;
    }
    .boat :is(.hull, .main, .jib, .pennant) {
      fill: CanvasText;
    }
    .boat :is(.mast, .bars, .lamp, .beams) {
      stroke: CanvasText;
    }
    .boat.old .pennant {
      fill: none;
      stroke: CanvasText;
    }
    .boat:is(.lost, .candidate) :is(.hull, .main, .jib) {
      fill: none;
      stroke: CanvasText;
    }
    .lost .hull {
      fill: none;
    }
    .candidate .hull {
      fill: CanvasText;
    }
  }
</style>
