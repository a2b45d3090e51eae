/** The icons of the viewer, in the style of the page's icons. */
export const PATHS = {
  left: 'm14.5 6-6 6 6 6',
  right: 'm9.5 6 6 6-6 6',
  fold: 'm7 10 5 5 5-5',
  check: 'm5.5 12.6 4.2 4.2 8.8-9.4',
  play: 'M8 5.5v13l10.5-6.5z',
  pause: 'M9 6v12M15 6v12',
  part: 'M12 4v2.5M12 10.8v2.4M12 17.5V20M8.3 12a2.3 2.3 0 1 1-4.6 0 2.3 2.3 0 0 1 4.6 0zM20.3 12a2.3 2.3 0 1 1-4.6 0 2.3 2.3 0 0 1 4.6 0z',
  cut: 'M3.5 12H8M16 12h4.5M10.5 8l-1-2M13.5 16l1 2',
  slow: 'M19.5 12a7.5 7.5 0 1 1-15 0 7.5 7.5 0 0 1 15 0zM12 8v4l2.5 2',
  crash: 'M12 3.5v7M7.5 6.3a7.5 7.5 0 1 0 9 0',
  open: 'M12 18.5v-13M6.5 11 12 5.5l5.5 5.5',
  leave: 'M10 4.5H6.5A1.5 1.5 0 0 0 5 6v12a1.5 1.5 0 0 0 1.5 1.5H10M10.5 12H20M16.5 8.5 20 12l-3.5 3.5',
  lose: 'M4 12h.01M8 12h.01M12 12h.01M16 9.5l4.5 5M20.5 9.5l-4.5 5',
  plus: 'M12 5.5v13M5.5 12h13',
  mend: 'M7 12a2 2 0 1 1-4 0 2 2 0 0 1 4 0zM21 12a2 2 0 1 1-4 0 2 2 0 0 1 4 0zM7.5 12h9M12 9.5v5',
  message: 'M4 6h16v12H4zM4 7l8 6 8-6',
  file: 'M6 3.5h7.5L18 8v12.5H6zM13 3.5V8.5h5',
} as const

export type ToolIconName = keyof typeof PATHS
