/** Which texts open the import preview when they are pasted into a field. */
import { expect, test } from 'vitest'
import { hasTable } from '../../client/text/tables.ts'

test.each([
  'Rice\t2\nBeans\t1',
  'Item\tDone\r\nRice\tyes\r\nMilk\t\r\n',
  'TRUE\tRice',
  'Week 12\nItem;Quantity\nRice;1,5',
  'Food | Shop\n--- | ---\nRice | Market',
  '| Rice | 2 |\n| Beans | 1 |',
])('%j has a table', (text) => expect(hasTable(text)).toBe(true))

test.each([
  'Rice\t2',
  'Rice, 2\nBeans, 1',
  'Food\n\tRice\n\tBeans',
  '·\tRice\no\tBeans',
  'a)\tRice\nb)\tBeans',
  '1.\tRice\n2.\tBeans',
  '18:04\tRobin\tRice\n18:05\tKim\tBeans',
  '[ ] Order\n    | Rice | 2 |\n    | Beans | 1 |',
])('%j has no table', (text) => expect(hasTable(text)).toBe(false))
