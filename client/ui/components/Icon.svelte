<script module lang="ts">
  /** SVG paths of the icons: 24 px grid, 1.6 px strokes, round caps. Dots are zero-length strokes. */
  const PATHS = {
    more: 'M5.5 12h.01M12 12h.01M18.5 12h.01',
    grip: 'M9 6.5h.01M15 6.5h.01M9 12h.01M15 12h.01M9 17.5h.01M15 17.5h.01',
    half: 'M19 12a7 7 0 1 1-14 0 7 7 0 0 1 14 0zM12.4 5v14M14 5.6v12.8M15.6 6.4v11.2M17.2 8v8',
    sun: 'M15.5 12a3.5 3.5 0 1 1-7 0 3.5 3.5 0 0 1 7 0zM12 4v1.5M12 18.5V20M4 12h1.5M18.5 12H20M6.4 6.4l1 1M16.6 16.6l1 1M17.6 6.4l-1 1M7.4 16.6l-1 1',
    moon: 'M18.5 14.5A7.5 7.5 0 0 1 9.5 5.5a7 7 0 1 0 9 9z',
    file: 'M6 3.5h7.5L18 8v12.5H6zM13 3.5V8.5h5',
    hand: 'M8 12.5V6.2a1.4 1.4 0 0 1 2.8 0V11m0-.8V4.7a1.4 1.4 0 0 1 2.8 0V11m0-.6V6a1.4 1.4 0 0 1 2.8 0v7.5a7 7 0 0 1-7 7c-2.6 0-4-1-5.3-3.3L3.6 13.5c-.8-1.5 1-2.7 2.2-1.5L8 14.4',
    check: 'm5.5 12.6 4.2 4.2 8.8-9.4',
    eye: 'M3 12c2.2-4 5.2-6 9-6s6.8 2 9 6c-2.2 4-5.2 6-9 6s-6.8-2-9-6zM14.5 12a2.5 2.5 0 1 1-5 0 2.5 2.5 0 0 1 5 0z',
    'eye-off': 'M3 12c2.2-4 5.2-6 9-6s6.8 2 9 6c-2.2 4-5.2 6-9 6s-6.8-2-9-6zM5 20 19 4',
    chevron: 'm6.5 9.5 5.5 5.5 5.5-5.5',
    plus: 'M12 5.5v13M5.5 12h13',
    close: 'm6.5 6.5 11 11M17.5 6.5l-11 11',
    expand: 'M14 4.5h5.5V10M10 19.5H4.5V14M19.5 4.5l-6 6M4.5 19.5l6-6',
    search: 'M17 11a6 6 0 1 1-12 0 6 6 0 0 1 12 0zm-1.5 4.5L20 20',
    share: 'M12 14.5V3.5M8 7l4-4 4 4M5.5 11.5v7a2 2 0 0 0 2 2h9a2 2 0 0 0 2-2v-7',
    copy: 'M10.5 8.5h7a2 2 0 0 1 2 2v7a2 2 0 0 1-2 2h-7a2 2 0 0 1-2-2v-7a2 2 0 0 1 2-2zM15.5 5.5v-.2a1.8 1.8 0 0 0-1.8-1.8H6.3a1.8 1.8 0 0 0-1.8 1.8v7.4a1.8 1.8 0 0 0 1.8 1.8h.2',
    up: 'M12 18.5v-13M6.5 11 12 5.5l5.5 5.5',
    down: 'M12 5.5v13M6.5 13l5.5 5.5 5.5-5.5',
    delete: 'M4.5 7h15M9.5 7V4.5h5V7M6.5 7l.9 12a1.5 1.5 0 0 0 1.5 1.4h6.2a1.5 1.5 0 0 0 1.5-1.4L17.5 7',
    storage:
      'M19.5 6c0 1.66-3.36 3-7.5 3S4.5 7.66 4.5 6 7.86 3 12 3s7.5 1.34 7.5 3zM4.5 6v12c0 1.7 3.4 3 7.5 3M19.5 6v5M4.5 12c0 1.6 3 2.8 6.7 3M18 15v3.5M18 21.5h.01',
    warning:
      'M12 8.5v4.5M12 16.5h.01M10.6 4.6 3.3 17.3A1.6 1.6 0 0 0 4.7 19.7h14.6a1.6 1.6 0 0 0 1.4-2.4L13.4 4.6a1.6 1.6 0 0 0-2.8 0z',
    reload: 'M19.5 12a7.5 7.5 0 1 1-2.4-5.5M19.8 4v4.2h-4.2',
    tabs: 'M5.5 7.5h8a2 2 0 0 1 2 2v8a2 2 0 0 1-2 2h-8a2 2 0 0 1-2-2v-8a2 2 0 0 1 2-2zM8.5 4.5h10a2 2 0 0 1 2 2v10',
    info: 'M20 12a8 8 0 1 1-16 0 8 8 0 0 1 16 0zM12 11.5v4.5M12 8.2h.01',
    clock: 'M20 12a8 8 0 1 1-16 0 8 8 0 0 1 16 0zM12 7.5V12l3 2',
    edit: 'm5 19 1-4L15.8 5.2a1.7 1.7 0 0 1 2.4 0l.6.6a1.7 1.7 0 0 1 0 2.4L9 18z',
    flask: 'M9.5 3.5h5M10.5 3.5v6L5.3 18a1.7 1.7 0 0 0 1.5 2.5h10.4a1.7 1.7 0 0 0 1.5-2.5l-5.2-8.5v-6M7.8 14.5h8.4',
    phone:
      'M9.5 3.5h5A2.5 2.5 0 0 1 17 6v12a2.5 2.5 0 0 1-2.5 2.5h-5A2.5 2.5 0 0 1 7 18V6a2.5 2.5 0 0 1 2.5-2.5zM11 17.5h2',
    tablet:
      'M7 3.5h10A1.8 1.8 0 0 1 18.8 5.3v13.4a1.8 1.8 0 0 1-1.8 1.8H7a1.8 1.8 0 0 1-1.8-1.8V5.3A1.8 1.8 0 0 1 7 3.5zM10.5 17.5h3',
    computer: 'M6.5 5.5h11a1.5 1.5 0 0 1 1.5 1.5v9H5V7a1.5 1.5 0 0 1 1.5-1.5zM2.8 18.8h18.4',
    lighthouse:
      'M10 10.5h4l1.4 8H8.6zM6.5 20.5h11M9 10.5h6M10.4 6.5h3.2v4M10.4 6.5v4M12 4v.5M16.5 7.5l3-1M16.5 9.5l3 1M7.5 7.5l-3-1M7.5 9.5l-3 1',
    code: 'm8.5 7.5-4.5 4.5 4.5 4.5M15.5 7.5l4.5 4.5-4.5 4.5',
    send: 'M20 4 3.5 10.5l6.5 3 3 6.5zM10 13.5 20 4',
  } as const
  const WEIGHT: { readonly [name: string]: number } = { more: 2.6, grip: 2.4 }

  export type IconName = keyof typeof PATHS
</script>

<script lang="ts">
  let { name, size = 18 }: { name: IconName; size?: number } = $props()
</script>

<svg
  class="icon"
  viewBox="0 0 24 24"
  style:width="calc({size} * var(--dot))"
  style:height="calc({size} * var(--dot))"
  aria-hidden="true"
>
  <path d={PATHS[name]} stroke-width={WEIGHT[name] ?? null} />
</svg>

<style>
  .icon {
    fill: none;
    stroke: currentColor;
    stroke-width: 1.6;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
</style>
