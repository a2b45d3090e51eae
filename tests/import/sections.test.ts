import { describe, expect, test } from 'vitest'
import { contentOf } from '../../client/import/parse.ts'
import { itemsAmong } from '../../client/import/types.ts'
import { asNewLists, preview, show } from './preview.ts'

describe('sections in documents', () => {
  test.each([
    ['a.md', '# Shop\n\n## Dairy\n\n- Milk\n\n## Fruit\n\nRipe ones.\n\n- Figs\n\n## Notes\n\nBring cash.\n', 'Shop'],
    ['a.md', '## Dairy\n- Milk\n## Fruit\n- Figs\n', 'a'],
    ['a.md', '# Shop\n\n**Dairy:**\n- Milk\n\nFruit:\n- Figs\n', 'Shop'],
    ['a.org', '#+TITLE: Shop\n* Dairy\n** TODO Milk\n* Fruit\n** TODO Figs\n', 'Shop'],
    ['a.txt', '# Shop\n## Dairy\nMilk\n## Fruit\nFigs', 'Shop'],
    ['a.txt', 'Shop\nDairy:\n☐ Milk\nFruit:\n☐ Figs', 'Shop'],
    ['a.txt', 'Dairy:\n• Milk\nFruit:\n• Figs', 'a'],
  ])('%s with %j has two sections, in a list named %j', (file, text, name) => {
    expect(asNewLists(text, file)).toEqual([`${name}: §Dairy | Milk | §Fruit | Figs`])
  })

  test('several Markdown lists become sections when they are imported into one list', () => {
    expect(preview('# Dairy\n- Milk\n# Fruit\n- Figs', 'a.md')).toBe('§Dairy | Milk | §Fruit | Figs')
  })
})

describe('sections in tables', () => {
  test.each([
    ['Item', 'Aisle'],
    ['Artikel', 'Kategorie'],
    ['Producto', 'Sección'],
    ['Produit', 'Rayon'],
    ['品名', '売り場'],
    ['العنصر', 'القسم'],
  ])('rows and records with %s and %s are grouped in order of first appearance', (item, section) => {
    const rows = [
      ['Milk', 'Dairy'],
      ['Figs', 'Fruit'],
      ['Bags', ''],
      ['Brie', 'dairy.'],
    ]
    const grouped = ['a: Bags | §Dairy | Milk | Brie | §Fruit | Figs']
    expect(asNewLists([[item, section], ...rows].join('\n'), 'a.csv')).toEqual(grouped)
    expect(
      asNewLists(JSON.stringify(rows.map(([text, name]) => ({ [item]: text, [section]: name }))), 'a.json'),
    ).toEqual(grouped)
  })

  test('a category that is written once beside its first item applies to the rows below', () => {
    expect(asNewLists('Category,Item\nDairy,Milk\n,Brie\nFruit,\n,Figs', 'a.csv')).toEqual([
      'a: §Dairy | Milk | Brie | §Fruit | Figs',
    ])
  })

  test('a numbered aisle is named after its column', () => {
    expect(asNewLists('Item,Aisle\nMilk,5\nFigs,12', 'a.csv')).toEqual(['a: §Aisle 5 | Milk | §Aisle 12 | Figs'])
  })

  test('a row that has only a heading starts a section', () => {
    expect(asNewLists('Item,Qty\nDairy:,\nMilk,2\nNote:,1', 'a.csv')).toEqual(['a: §Dairy | 2 Milk | Note:'])
  })

  test('the section column can be changed or turned off', () => {
    const content = contentOf('a.csv', 'Item,Category,Shop\nMilk,Dairy,Market\nFigs,Fruit,Corner\nBrie,Dairy,Market')
    if (content.is !== 'table') throw new Error('not a table')
    const { sections, linesOf, likely } = content.table
    const groupedBy = (at: number | null): string =>
      itemsAmong(linesOf(likely, null, at))
        .map(show)
        .join(' | ')
    expect(sections).toEqual(['Category', 'Shop'])
    expect(groupedBy(1)).toBe('§Market | Milk | Brie | §Corner | Figs')
    expect(groupedBy(null)).toBe('Milk | Figs | Brie')
  })
})

describe('sections in JSON', () => {
  test('tasks that refer to a section by id are grouped under its name, with their subtasks', () => {
    const sections = [{ id: '7', name: 'Dairy' }]
    const items = [
      { id: '1', content: 'Milk', checked: false, section_id: '7' },
      { id: '2', content: 'Bags', checked: true, section_id: null },
      { id: '3', content: 'Oat', checked: false, parent_id: '1' },
    ]
    expect(asNewLists(JSON.stringify({ sections, items }), 'a.json')).toEqual(['a: ✓Bags | §Dairy | Milk | Oat'])
  })

  test('the id of a category does not become a heading', () => {
    const tasks = [17, '5f2b9c1e7a3d4f6081b2c3d4'].map((category) => ({ text: 'Milk', done: false, category }))
    expect(asNewLists(JSON.stringify(tasks), 'a.json')).toEqual(['a: Milk | Milk'])
  })
})
