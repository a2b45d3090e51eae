/** The worst contrast of each colour, computed (WCAG 2) from the stylesheet itself. Text needs 4.5. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { HUES } from '../../client/flags.ts'

const css = readFileSync(new URL('../../client/ui/flotilla.css', import.meta.url), 'utf8')
const colours = new Map(
  [...css.matchAll(/--([\w-]+): light-dark\((#\w{6}), (#\w{6})\)/g)].map(([, name, light, dark]) => [name!, [light!, dark!]]),
)

type Theme = 0 | 1
const THEMES = [
  ['light', 0],
  ['dark', 1],
] as const satisfies readonly (readonly [string, Theme])[]
const TEXT_GROUNDS = ['paper', 'raised', 'hover', 'water', 'accent-tint', 'pending-tint', 'trouble-tint']

function luminance(colour: string, theme: Theme): number {
  const hex = colours.get(colour)?.[theme]
  if (hex === undefined) throw new Error(`The stylesheet has no colour --${colour}.`)
  const [r, g, b] = [1, 3, 5].map((at) => {
    const part = Number.parseInt(hex.slice(at, at + 2), 16) / 255
    return part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4
  })
  return 0.2126 * r! + 0.7152 * g! + 0.0722 * b!
}

function contrast(colour: string, ground: string, theme: Theme): number {
  const [dim, bright] = [luminance(colour, theme), luminance(ground, theme)].sort((a, b) => a - b)
  return (bright! + 0.05) / (dim! + 0.05)
}

function worst(colour: string, grounds: readonly string[], theme: Theme): number {
  return Math.min(...grounds.map((ground) => contrast(colour, ground, theme)))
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

  test.each(Object.entries(CLAIMS))('--%s is as legible on every ground of text as claimed', (colour, claim) => {
    expect(worst(colour, TEXT_GROUNDS, theme)).toBeGreaterThanOrEqual(claim[theme] - 0.05)
  })

  test('words on the accent, and ink-2 on deep water', () => {
    expect(contrast('on-accent', 'accent', theme)).toBeGreaterThanOrEqual([6.7, 8.3][theme]! - 0.05)
    expect(contrast('ink-2', 'water-deep', theme)).toBeGreaterThanOrEqual(5.4)
  })

  test.each(HUES)('the flag %s on paper and water', (hue) => {
    expect(worst(hue, ['paper', 'water'], theme)).toBeGreaterThanOrEqual([4.8, 7.1][theme]! - 0.05)
  })

  test('the edge of a checkbox and of a field', () => {
    expect(worst('edge', ['paper', 'raised'], theme)).toBeGreaterThanOrEqual(3.15)
  })
})
