/** The page is mirrored in Arabic, so margins and paddings must use logical properties instead of left and right. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const CLIENT = join(import.meta.dirname, '../../client')

/** `calc(1px + (2px * 3))` becomes `calc`. */
function withoutBrackets(value: string): string {
  const shorter = value.replaceAll(/\([^()]*\)/g, '')
  return shorter === value ? value : withoutBrackets(shorter)
}

/**
 * Finds margins and paddings that differ between left and right: shorthands like `margin: 0 1px 2px 0`, and `-left` or
 * `-right` properties.
 */
function physicalSpacingRules(styles: string): readonly string[] {
  const rules = styles.match(/(?<![\w-])(?:padding|margin)(?:-left|-right)?: [^;}]+/g) ?? []
  return rules.filter((rule) => {
    const values = withoutBrackets(rule.slice(rule.indexOf(':') + 1))
      .trim()
      .split(/\s+/)
    return /^\w+-/.test(rule) || (values.length === 4 && values[1] !== values[3])
  })
}

test('no client stylesheet has a margin or padding that differs between left and right', () => {
  expect(physicalSpacingRules('p { padding: 0 1px 2px 0; margin: 1px 2px 3px 2px; margin-left: 1px; }')).toEqual([
    'padding: 0 1px 2px 0',
    'margin-left: 1px',
  ])
  const files = readdirSync(CLIENT, { recursive: true, encoding: 'utf8' }).filter((file) =>
    /\.(svelte|css)$/.test(file),
  )
  expect(files.length).toBeGreaterThan(50)
  expect(
    files.flatMap((file) =>
      physicalSpacingRules(readFileSync(join(CLIENT, file), 'utf8')).map((rule) => `${file}: ${rule}`),
    ),
  ).toEqual([])
})
