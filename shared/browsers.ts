/** The oldest browsers that the page, the library and the examples support. */

export const OLDEST_BROWSERS = { safari: '16.4', chrome: '111', firefox: '115' } as const

const { safari, chrome, firefox } = OLDEST_BROWSERS

/** The oldest browsers that `openRoom` supports, as a value for Vite's `build.target`. */
export const browserTargets: string[] = [
  `safari${safari}`,
  `ios${safari}`,
  `chrome${chrome}`,
  `edge${chrome}`,
  `firefox${firefox}`,
]
