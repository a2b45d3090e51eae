/** Tests that the importer rejects code and data files, but accepts hand-written text. */
import { describe, expect, test } from 'vitest'
import { asNewLists, preview } from './preview.ts'

const json = (value: unknown): string => JSON.stringify(value, null, 2)

describe('format detection', () => {
  test.each([
    ['package.json', json({ name: 'x', version: '1.0.0', scripts: { start: 'node .' }, files: ['dist'] }), 'JSON'],
    ['damaged.json', '{"items": [{"text": "Milk"}', 'JSON'],
    [
      'a.geojson',
      json({ type: 'FeatureCollection', features: [{ type: 'Feature', properties: { name: 'Oslo' } }] }),
      'JSON',
    ],
    ['note.rtf', String.raw`{\rtf1\ansi Milk\par Eggs}`, 'RTF'],
    ['note.json', '// saved by a program\n{"title":"Trip","listContent":[{"text":"Tent"}]}', 'JSON'],
    ['compose.yml', 'services:\n  web:\n    image: nginx\n    ports:\n      - "80:80"\n', 'YAML'],
    ['tasks.yaml', '- name: Milk\n  done: true\n- name: Eggs\n  done: false\n', 'YAML'],
    ['settings.toml', 'name = "x"\nitems = ["a", "b"]\n', 'code'],
    ['people.vcf', 'BEGIN:VCARD\r\nVERSION:4.0\r\nFN:Robin\r\nEND:VCARD\r\n', 'vCard'],
    ['page.js', 'const a = 1\nconst b = 2', 'code'],
    ['', 'function add(a) {\n  const b = a + 1;\n  return b;\n}\n', 'code'],
    ['', 'body {\n  margin: 0;\n  color: red;\n}', 'code'],
  ])('rejects code or data that has no list, and reports its format: %s', (file, text, format) => {
    expect(preview(text, file)).toBe(`<${format}>`)
    expect(asNewLists(text, file)).toEqual([])
  })

  test('does not treat tabs that indent lines or follow list markers as table columns', () => {
    expect(preview('Milk\n\t- oat\n\t- soy\nEggs', '')).toBe('Milk | oat | soy | Eggs')
    expect(preview('•\tMilk\n•\tEggs', '')).toBe('Milk | Eggs')
    expect(preview('☑\tMilk\n☐\tEggs', '')).toBe('✓Milk | Eggs')
  })

  test('uses a first line above checkboxes, or ending in a colon above bullets, as the list name', () => {
    expect(asNewLists('Trip\n☐ Tent\n☑ Rope', '')).toEqual(['Trip: Tent | ✓Rope'])
    expect(preview('Trip\n☐ Tent\n☑ Rope', '')).toBe('(Trip) | Tent | ✓Rope')
    expect(asNewLists('Food:\n• Rye\n• Oats', '')).toEqual(['Food: Rye | Oats'])
    expect(preview('Trip\n☐ Tent\nRope', '')).toBe('Trip | Tent | Rope')
    // A mouse selection often misses the first bullet, so that line must stay an item.
    expect(preview('Rye\n• Oats\n• Rice', '')).toBe('Rye | Oats | Rice')
  })

  test.each([
    ['<3 Milk\nEggs', '<3 Milk | Eggs'],
    ['[12:30] Lunch\n[18:00] Dinner', '[12:30] Lunch | [18:00] Dinner'],
    ['{Milk}\n{Eggs}', '{Milk} | {Eggs}'],
    ['Milk (\n2 l)\nEggs, Bread,', 'Milk ( | 2 l) | Eggs, Bread,'],
  ])('imports text that only resembles code as plain lines: %j', (text, items) => {
    expect(preview(text, 'a.txt')).toBe(items)
  })
})
