/** Tests which columns and rows of a table become items and ticks, and when the importer admits that it guessed. */
import { describe, expect, test } from 'vitest'
import { listsIn } from '../../client/import/parse.ts'
import { asNewLists, preview } from './preview.ts'

describe('the done column', () => {
  test.each([
    [
      'a yes/no column after a date',
      'Item,Bought on,Done\nMilk,2026-03-02,no\nBread,2026-03-02,yes\n',
      'Milk | ✓Bread',
    ],
    [
      'a yes/no column before a date',
      'Item,Done,Bought on\nMilk,no,2026-03-02\nBread,yes,2026-03-02\n',
      'Milk | ✓Bread',
    ],
    [
      'a column of only "no" beside a date',
      'Item,Bought on,Done\nMilk,2026-03-02,no\nBread,2026-03-02,no\n',
      'Milk | Bread',
    ],
    [
      'a status beside a date',
      'Item,Completed,Status\nMilk,2.3.2026,In progress\nBread,2.3.2026,Done\n',
      'Milk | ✓Bread',
    ],
    ['crosses beside dates and dashes', 'Item,Erledigt am,Erledigt\nMilk,2.3.2026,\nBread,-,x\n', 'Milk | ✓Bread'],
    ['a purchase date', 'Item,Date bought\nMilk,\nBread,2026-03-02\n', 'Milk | ✓Bread'],
    ['a French purchase date', 'Item,Acheté le\nMilk,\nBread,02/03/2026\n', 'Milk | ✓Bread'],
    ['a Japanese completion date', 'Item,完了日\nMilk,\nBread,2026/03/02\n', 'Milk | ✓Bread'],
    ['placeholder dates', 'Item,Done at\nMilk,0001-01-01\nEggs,0000-00-00\nBread,2026-03-02\n', 'Milk | Eggs | ✓Bread'],
    ['only "Needed" beside dates', 'Item,Done,Status\nMilk,2026-03-02,Needed\n', 'Milk'],
    ['a due date', 'Item,Due\nMilk,2026-03-02\nBread,\n', 'Milk | Bread'],
    ['a date under "Status"', 'Item,Status\nMilk,2026-03-02\nBread,done\n', 'Milk | ✓Bread'],
  ])('a table with %s gets the right ticks', (_, text, wanted) => expect(preview(text)).toBe(`(Item) | ${wanted}`))
})

describe('the item column', () => {
  test.each([
    [
      'a nearly empty Title beside a full Description',
      'Title,Description\n,Milk\nNote,Eggs\n,Rye\n',
      '(Description) | Milk | Eggs | Rye',
    ],
    ['line numbers under "Item"', 'Item,Description,Qty\n1,Bolt,4\n2,Nut,8\n', '(Description) | 4 Bolt | 8 Nut'],
    [
      'a category before an unknown name',
      'Category,Stuff,Qty\nDairy,Milk,1\nBakery,Rye,2\n',
      '(Stuff) | §Dairy | Milk | §Bakery | 2 Rye',
    ],
    ['a repeating first column and no header', 'Dairy,Milk\nDairy,Cheese\nDairy,Butter\n', 'Milk | Cheese | Butter'],
    ['a material before the item', 'Material,Item\nNylon,Kite\nHemp,Rope\n', '(Item) | Kite | Rope'],
    ['an empty Description after an unknown name', 'Wish,Description,Done\nKite,,x\n', '(Wish) | ✓Kite'],
    [
      'a rare Description after an unknown name',
      'Wish,Description,Done\nKite,red,x\nOar,,\nSail,,\n',
      '(Wish) | ✓Kite | Oar | Sail',
    ],
    ['names with colons and units', 'Shop:,Item:,Price (€):\nMarket,Milk,1\nFarm,Eggs,2\n', '(Item:) | Milk | Eggs'],
    ['unused rows of a template', 'Item,Qty,Done\nMilk,1,TRUE\n,0,FALSE\n,0,FALSE\n#N/A,0,FALSE\n', '(Item) | ✓Milk'],
    ['values that are also column names', 'Rye,Farm\nOats,Farm\nGear,Shop\nMilk,Farm\n', 'Rye | Oats | Gear | Milk'],
    [
      'an item that begins like a placeholder date',
      'Item,Qty\nApollo 1969 kit 1:144,1\nGlue,1\n',
      '(Item) | Apollo 1969 kit 1:144 | Glue',
    ],
    [
      'labelled notes below it',
      'Item,Done\nMilk,x\nRye,\nNotes:,\nBring bags,\n',
      '(Item) | ✓Milk | Rye | (Notes:) | (Bring bags)',
    ],
    ['only part numbers', 'Item,Done\n4711,x\n4712,\n', '(Item) | ✓4711 | 4712'],
  ])('a table with %s gets the right items', (_, text, wanted) => expect(preview(text)).toBe(wanted))

  test.each([
    'Item,Amount,Done\n,2,yes\n,6,no\n',
    'Item,Organic,Done\n,yes,yes\n,no,no\n',
    'Item,Shop,Amount\n,Market,2 packs\n,Farm,1 dozen\n',
    'Item,Price\n,1.50\n,2.30\nTotal,3.80\n',
    'Item,Description,Qty\n1,,2\n2,,6\n',
    'Mitbringsel,Menge,Erledigt\n,2,ja\n,6,nein\n',
    ',2,yes\n,6,no\n',
  ])('finds no items in %j', (text) => {
    expect(preview(text)).toBe('')
    expect(asNewLists(text, 'a.csv')).toEqual([])
  })

  test('finds no items in pasted cells whose item column is empty', () => {
    expect(preview('Item\tAmount\tDone\n\t2\tyes\n\t6\tno', '')).toBe('')
  })
})

describe('totals', () => {
  test.each(
    [
      [
        'Total',
        'TOTAL:',
        'Grand total',
        'Sub-total',
        'Subtotal dairy',
        'Total cost',
        'Total (incl. VAT)',
        'Total: 3.80 €',
        'Sum',
      ],
      [
        'Summe',
        'Gesamt',
        'Zwischensumme Obst',
        'Total general',
        'Suma total',
        'Total a pagar',
        'Sous-total',
        'Total TTC',
      ],
      ['合計', '小計', '合計（税込）', '食品小計', 'المجموع', 'الإجمالي', 'المجموع الفرعي', 'المجموع الكلي'],
    ].flat(),
  )('leaves out a row named %s', (label) => {
    expect(preview(`Item,Price,Done\nMilk,1.50,x\nEggs,2.30,\n${label},,\n`)).toBe(`(Item) | ✓Milk | Eggs | (${label})`)
  })

  test.each([
    'Total cereal',
    'Colgate Total',
    'Total 0%',
    'Dim sum',
    'Sumac',
    'Total Recall',
    'Gesamtausgabe',
    '時計',
    '体温計',
    'Tax',
  ])('keeps an item named %s', (name) =>
    expect(preview(`Item,Qty\nMilk,1\nEggs,1\n${name},2\n`)).toBe(`(Item) | Milk | Eggs | 2 ${name}`),
  )

  test.each([
    [
      'sums of groups',
      'Item;Price\nMilk;1,50\nEggs;2,30\nDairy total;3,80\nRye;3\n',
      'Milk | Eggs | (Dairy total) | Rye',
    ],
    [
      'the count of a named group',
      'Item,Qty\nDairy,\nMilk,1\nEggs,2\nTotal dairy,3\n',
      'Dairy | Milk | 2 Eggs | (Total dairy)',
    ],
    [
      'tax between totals',
      'Item,Price\nMilk,10\nSubtotal,10\nVAT 20%,2\nTotal,12\n',
      'Milk | (Subtotal) | (VAT 20%) | (Total)',
    ],
    [
      'a footnote',
      'Item,Price\nMilk,1\nTotal,1\nPrices are from last week.,\n',
      'Milk | (Total) | (Prices are from last week.)',
    ],
    ['a share in the done column', 'Item,Done\nMilk,x\nEggs,\nTotal,1\n', '✓Milk | Eggs | (Total)'],
    ['a count in the item column', 'Shop,Item\nFarm,Milk\nFarm,Eggs\nTotal,2\n', 'Milk | Eggs | (2)'],
    ['a shop named Total', 'Item,Shop\nDiesel,Total\nMilk,Farm\n', 'Diesel | Milk'],
  ])('reads a table with %s', (_, text, wanted) => expect(preview(text)).toBe(`(Item) | ${wanted}`))
})

describe('rows above the header', () => {
  test.each([
    [
      'a date and a budget',
      'Party\nDate,2026-03-02\nBudget,200\nItem,Qty\nMilk,2\n',
      '(Party) | (Date) | (Budget) | (Item) | 2 Milk',
    ],
    ['a form', 'Name:,Kim,Date:,Friday\nItem,Done,,\nMilk,x,,\n', '(Name:) | (Item) | ✓Milk'],
    ['a title that is a column name', 'Tasks,\nTask,Done\nPaint,x\n', '(Tasks) | (Task) | ✓Paint'],
    ['a year', '2026,\nItem,Colour\nKite,red\n', '(2026) | (Item) | Kite'],
    [
      'labels and unknown names',
      'Stand:;2.3.2026\nBesorgung;Stück\nMilch;2\nEier;6\n',
      '(Stand:) | (Besorgung) | Milch | Eier',
    ],
    ['more titles than items', 'Trip\nMay\nFor Kim\nItem;Qty\nKite;1\n', '(Trip) | (May) | (For Kim) | (Item) | Kite'],
  ])('leaves out %s', (_, text, wanted) => expect(preview(text)).toBe(wanted))

  test('leaves out a header that is repeated', () => {
    expect(preview('Item,Done\nMilk,x\nItem,Done\nRye,\n')).toBe('(Item) | ✓Milk | (Item) | Rye')
  })
})

describe('uncertain guesses', () => {
  const isUncertain = (text: string): boolean => listsIn('a.csv', text)[0]?.uncertain === true

  test.each([
    ['two text columns and no header', 'Milk,Dairy\nEggs,Market\n'],
    ['names beside gifts', 'Name,Gift\nKim,Kite\nRobin,Rope\n'],
    ['a possible title and no header', 'Shopping,\nMilk,2\nEggs,6\n'],
    ['a possible total', 'Item,Qty\nMilk,1\nRye,2\nTotal groceries,3\n'],
    ['two item columns', 'Item,Qty,Item,Qty\nMilk,1,Rope,2\n'],
    ['an empty item column beside names', 'Task,Name\n,Kim\n,Robin\n'],
    ['done columns that disagree', 'Item,Bought,Packed\nTent,yes,no\nRope,yes,yes\n'],
    ['a yes/no column of unknown meaning', 'Item,In the van\nTent,yes\nRope,no\n'],
    ['unknown states', 'Item,Status\nTent,Sorted\nRope,Hmm\n'],
    ['an empty done column beside dates', 'Item,Bought on,Done\nTent,2026-03-02,\nRope,,\n'],
    ['only sentences', 'Fill in one row for each thing.\nAsk Kim if you need help.\n'],
  ])('a table with %s is uncertain', (_, text) => expect(isUncertain(text)).toBe(true))

  test.each([
    'Item,Bought on,Done\nMilk,2026-03-02,no\nBread,2026-03-02,yes\nTotal,,\n',
    'Name,Amount,Shop,Done\nMilk,1,Market,\nEggs,1,Farm,\n',
    'Item,Organic,Done\nMilk,yes,no\nEggs,no,yes\n',
    'Task,Status\nPack,Done\nPaint,Blocked\n',
    'Milk,2\nEggs,6\n',
    'Milk\nEggs\n',
  ])('%j is not uncertain', (text) => expect(isUncertain(text)).toBe(false))
})
