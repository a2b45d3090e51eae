import { describe, expect, test } from 'vitest'
import { contentOf } from '../../client/import/parse.ts'
import { asNewLists, preview } from './preview.ts'

describe('CSV import', () => {
  test.each([
    [
      'commas and a header',
      'Name,Amount,Shop\nTomatoes,6,Market\nSourdough,1,Bakery\n',
      '(Name) | Tomatoes | Sourdough',
    ],
    ['semicolons and decimal commas', 'Artikel;Preis\r\nMilch;1,50\r\nEier;2,30\r\n', '(Artikel) | Milch | Eier'],
    ['semicolons and decimal commas, without a header', 'Milch;1,50\r\nEier;2,30\r\n', 'Milch | Eier'],
    ['tabs', 'Shop\tItem\nMarket\tTomatoes\nBakery\tBread\n', '(Item) | Tomatoes | Bread'],
    ['a "sep=" line', 'sep=|\r\nItem|Shop\r\nMilk, 2 l|Market\r\n', '(Item) | Milk, 2 l'],
    [
      'quoted line breaks, quotes and separators',
      'Item,Shop\n"Tent,\nthe ""big"" one",Outdoor\nRope,\n',
      '(Item) | Tent,\nthe "big" one | Rope',
    ],
    [
      'a title above the header, and empty rows',
      'Market on Friday,,\n,,\nItem,Amount,Shop\n,,\nMilk,2,Dairy\n\n\nEggs,6,\n',
      '(Market on Friday) | (Item) | Milk | Eggs',
    ],
    ['TRUE and FALSE in the done column', 'Item,Done\nMilk,TRUE\nEggs,FALSE\n', '(Item) | ✓Milk | Eggs'],
    ['a hand-typed x in the done column', 'Was;erledigt\nMilch;x\nEier;\nBrot;\n', '(Was) | ✓Milch | Eier | Brot'],
    [
      'a header recognizable only by the numbers below it',
      'Besorgung,Menge\nMilch,2\nEier,6\n',
      '(Besorgung) | 2 Milch | 6 Eier',
    ],
    ['no header', 'Milk,Dairy\nEggs,Market\n', 'Milk | Eggs'],
    ['numbers in the first column', '1,Milk\n2,Eggs\n', 'Milk | Eggs'],
    ['an inch mark that is not a quote', 'Item,Shop\n"6" pipe,Hardware\nNails,Hardware\n', '(Item) | "6" pipe | Nails'],
    ['one column', 'Item\nMilk\nEggs\n', '(Item) | Milk | Eggs'],
    ['one column with commas in quotes', '"Milk, 2 l"\n"Eggs, ten"\n', 'Milk, 2 l | Eggs, ten'],
    [
      'formulas, which stay text',
      'Item,Shop\n=SUM(A1:A2),Market\n+49 30 1234,Phone\n',
      '(Item) | =SUM(A1:A2) | +49 30 1234',
    ],
    ['a byte order mark', '\ufeffItem,Shop\nMilk,Market\n', '(Item) | Milk'],
    [
      'a yes/no column that is not the done state',
      'Item;Organic;Shop\nMilk;yes;Market\nEggs;no;Farm\n',
      '(Item) | Milk | Eggs',
    ],
    ['a checkbox column that is not the done state', 'Item,Frozen\nPeas,TRUE\nEggs,FALSE\n', '(Item) | Peas | Eggs'],
    [
      'a done column beside another yes/no column',
      'Item,Organic,Got it?\nMilk,yes,no\nEggs,no,yes\n',
      '(Item) | Milk | ✓Eggs',
    ],
    ['a done column without a header', 'Milk,yes\nEggs,no\n', '✓Milk | Eggs'],
    ['a status column', 'Name,Status\nPack,Done\nPaint,In progress\nCall,Waiting\n', '(Name) | ✓Pack | Paint | Call'],
    ['a completion date column', 'Name,Completed at\nPack,2026-10-01\nPaint,\n', '(Name) | ✓Pack | Paint'],
    ['only an item column and a done column', 'Item;Erledigt\r\nMilch;ja\r\nEier;nein\r\n', '(Item) | ✓Milch | Eier'],
  ])('reads a CSV with %s', (_, text, wanted) => {
    expect(preview(text)).toBe(wanted)
  })

  test.each([
    ['Name,Done\nTent,☑️\nRope,⬜️\n', '(Name) | ✓Tent | Rope'],
    ['Task,Bought?\nTent,✔️\nRope,❌\nKite,\n', '(Task) | ✓Tent | Rope | Kite'],
    ['Task,Is done\nTent,Y\nRope,N\n', '(Task) | ✓Tent | Rope'],
    ['Task,Complete\nTent,100%\nRope,50%\n', '(Task) | ✓Tent | Rope'],
    ['Task Name,Status\nTent,closed\nRope,to do\n', '(Task Name) | ✓Tent | Rope'],
    ['Tâche;Statut\nTente;Fait\nCorde;À faire\n', '(Tâche) | ✓Tente | Corde'],
    ['Tarea;Estado\nTienda;Hecho\nCuerda;Pendiente\n', '(Tarea) | ✓Tienda | Cuerda'],
    ['Attività;Fatto\nTenda;sì\nCorda;no\n', '(Attività) | ✓Tenda | Corda'],
    ['Задача;Статус\nШатёр;Выполнено\nКанат;Не выполнено\n', '(Задача) | ✓Шатёр | Канат'],
    ['任务,状态\n帐篷,已完成\n绳子,未完成\n', '(任务) | ✓帐篷 | 绳子'],
    ['タスク,状態\nテント,完了\nロープ,未完了\n', '(タスク) | ✓テント | ロープ'],
    ['المهمة,الحالة\nخيمة,مكتمل\nحبل,غير مكتمل\n', '(المهمة) | ✓خيمة | حبل'],
    ['Milch;erledigt\nEier;\nBrot;erledigt\n', '✓Milch | Eier | ✓Brot'],
  ])('recognizes the done column and its values in %j', (text, wanted) => expect(preview(text)).toBe(wanted))

  test('offers every non-empty column as the item column, except the done column', () => {
    const content = contentOf('a.csv', 'Amount,Name,Notes,Done\n2,Milk,,x\n6,Eggs,,\n')
    expect(content.is === 'table' && [content.table.columns, content.table.likely]).toEqual([['Amount', 'Name'], 1])
    expect(content.is === 'table' && content.table.linesOf(0).map(({ text }) => text)).toEqual(['Amount', '2', '6'])
  })

  test('lets the user choose the done column when several columns could be it', () => {
    const content = contentOf('a.csv', 'Item,Organic,Done\nMilk,yes,no\nEggs,no,yes\n')
    if (content.is !== 'table') throw new Error('expected the text to parse as a table')
    const { table } = content
    expect([table.columns, table.boxes, table.likelyBoxes]).toEqual([['Item', 'Organic'], ['Organic', 'Done'], 1])
    const ticked = (boxes: number | null) => table.linesOf(0, boxes).flatMap(({ text, done }) => (done ? [text] : []))
    expect([ticked(0), ticked(1), ticked(null)]).toEqual([['Milk'], ['Eggs'], []])
  })

  test('does not split plain lines in a .txt file at commas', () => {
    expect(preview('Eggs, ten\nMilk, two\n', 'list.txt')).toBe('Eggs, ten | Milk, two')
  })
})

test('recognizes the column names of planner and database exports, such as Summary and Checkbox', () => {
  expect(preview('Name,Checkbox\nTent,Yes\nRope,No\n')).toBe('(Name) | ✓Tent | Rope')
  expect(preview('Issue key,Summary,Status\nA-1,Tent,Done\nA-2,Rope,To Do\n')).toBe('(Summary) | ✓Tent | Rope')
  expect(preview('Name,Completion Date\nTent,2026-12-20 10:00:00 +0000\nRope,\n')).toBe('(Name) | ✓Tent | Rope')
})

describe('JSON, Markdown and pasted cell import', () => {
  test.each([
    [
      'Flotilla’s own JSON export',
      'a.json',
      '{"flotilla":1,"name":"Trip","items":[{"text":"Tent","done":true},{"text":"Rope\\nlong","done":false}]}',
      '✓Tent | Rope\nlong',
    ],
    [
      'another app’s JSON note',
      'note.json',
      '{"title":"Trip","listContent":[{"text":"Tent","isChecked":true},{"text":"Rope"}]}',
      '✓Tent | Rope',
    ],
    ['a JSON array of strings', 'a.json', '["Tent", "Rope", "", 3, null]', 'Tent | Rope'],
    ['text that only begins like JSON', 'a.txt', '[x] Tent\n[ ] Rope', '✓Tent | Rope'],
    [
      'Markdown with headings',
      'a.md',
      '# Trip\n\nFor Friday:\n\n- [x] Tent\n- [ ] Rope, \\*long\\*\n* Kite\n',
      '(Trip) | (For Friday) | ✓Tent | Rope, *long* | Kite',
    ],
    ['Markdown without a list', 'a.md', 'Tent\nRope\n', 'Tent | Rope'],
    [
      'sections in Markdown',
      'a.md',
      '# Trip\n\n- [ ] Tent\n\n## Food\n- [x] Rice\n\n## About\nWe leave at nine.',
      '(Trip) | Tent | §Food | ✓Rice | (About) | (We leave at nine.)',
    ],
    ['Markdown with front matter', 'a.md', '---\ntitle: Trip\ntags: [a, b]\n---\n- Tent\n- Rope\n', 'Tent | Rope'],
    ['two pasted columns, one with the done state', '', 'Item\tDone\nMilk\tyes\nEggs\tno', '(Item) | ✓Milk | Eggs'],
    ['pasted cells', '', 'Item\tShop\nMilk\tMarket\nEggs\tMarket', '(Item) | Milk | Eggs'],
  ])('imports %s', (_, name, text, wanted) => {
    expect(preview(text, name)).toBe(wanted)
  })
})

test('imports a TickTick backup whose metadata lines outnumber its one task', () => {
  const above = '"Date: 2026-11-01+0000"\n"Version: 7.1"\n"Status: \n0 Normal\n1 Completed\n2 Archived"\n'
  const text = `${above}"Folder Name","List Name","Title","Kind","Content","Status"\n"","Home","Paint","TEXT","","2"\n`
  expect(asNewLists(text, 'TickTick.csv')).toEqual(['Home: ✓Paint'])
  // Two column names in the last line do not make a header.
  expect(preview('Milk\nEggs\nTasks, items', 'list.csv')).toBe('Milk | Eggs | Tasks, items')
})
