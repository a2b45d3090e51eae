/** The worst WCAG 2 contrast ratio of each colour, computed from the stylesheet. Text needs 4.5. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { HUES } from '../../client/flags.ts'

const css = readFileSync(new URL('../../client/ui/flotilla.css', import.meta.url), 'utf8')
const colours = new Map(
  [...css.matchAll(/--([\w-]+): light-dark\((#\w{6}), (#\w{6})\)/g)].map(([, name, light, dark]) => [
    name!,
    [light!, dark!],
  ]),
)

type Theme = 0 | 1
const THEMES = [
  ['light', 0],
  ['dark', 1],
] as const satisfies readonly (readonly [string, Theme])[]
const TEXT_BACKGROUNDS = ['paper', 'raised', 'hover', 'water', 'accent-tint', 'pending-tint', 'trouble-tint']

function luminance(colour: string, theme: Theme): number {
  const hex = colours.get(colour)?.[theme]
  if (hex === undefined) throw new Error(`The stylesheet has no colour --${colour}.`)
  const [r, g, b] = [1, 3, 5].map((at) => {
    const part = Number.parseInt(hex.slice(at, at + 2), 16) / 255
    return part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4
  })
  return 0.2126 * r! + 0.7152 * g! + 0.0722 * b!
}

function contrast(colour: string, background: string, theme: Theme): number {
  const [dim, bright] = [luminance(colour, theme), luminance(background, theme)].sort((a, b) => a - b)
  return (bright! + 0.05) / (dim! + 0.05)
}

function worst(colour: string, backgrounds: readonly string[], theme: Theme): number {
  return Math.min(...backgrounds.map((background) => contrast(colour, background, theme)))
}

describe.each(THEMES)('UI 4 contrast, %s', (_, theme) => {
  const CLAIMS: { readonly [colour: string]: readonly [number, number] } = {
    ink: [13.1, 10.8],
    'ink-2': [5.9, 6.3],
    'ink-3': [4.6, 4.7],
    accent: [5.5, 6.5],
    pending: [5.2, 6.7],
    trouble: [5.4, 6.0],
    agreed: [5.0, 6.2],
    follower: [5.7, 6.0],
  }

  test.each(Object.entries(CLAIMS))(
    '--%s has at least its documented contrast on every text background',
    (colour, claim) => {
      expect(worst(colour, TEXT_BACKGROUNDS, theme)).toBeGreaterThanOrEqual(claim[theme] - 0.05)
    },
  )

  test('on-accent on accent, and ink-2 on water-deep, have enough contrast', () => {
    expect(contrast('on-accent', 'accent', theme)).toBeGreaterThanOrEqual([6.7, 8.3][theme]! - 0.05)
    expect(contrast('ink-2', 'water-deep', theme)).toBeGreaterThanOrEqual(5.4)
  })

  test.each(HUES)('the flag colour %s has enough contrast on the paper and water backgrounds', (hue) => {
    expect(worst(hue, ['paper', 'water'], theme)).toBeGreaterThanOrEqual([4.8, 7.1][theme]! - 0.05)
  })

  test('the border of checkboxes and fields has a contrast of at least 3.15', () => {
    expect(worst('edge', ['paper', 'raised'], theme)).toBeGreaterThanOrEqual(3.15)
  })
})

test('the page tells Dark Reader to leave its colours alone', () => {
  const html = readFileSync(new URL('../../client/index.html', import.meta.url), 'utf8')
  expect(html.split('</head>')[0]).toContain('<meta name="darkreader-lock" />')
})
