/** Tests telling a sheet of notes from the lists beside it. */
import { expect, test } from 'vitest'
import { linesOfLists, listsInFiles } from '../../client/import/found-lists.ts'
import { contentOf } from '../../client/import/parse.ts'
import { itemsAmong } from '../../client/import/types.ts'

const FOOD = { 'Food.xlsx': 'Item\tDone\nRye\tyes\nOats\tno' }
const listsOf = (files: Readonly<Record<string, string>>) =>
  listsInFiles(Object.entries(files).map(([file, text]) => ({ file, text, content: contentOf(file, text) })))
const itemsOf = (files: Readonly<Record<string, string>>) =>
  itemsAmong(linesOfLists(listsOf(files))).map(({ text }) => text)

test.each([
  ['Notes.xlsx', 'Bring bags\nAsk Kim about the car'],
  ['Anleitung.xlsx', 'Schritt\tErklärung\n1\tZeile ausfüllen\n2\tAbhaken'],
  ['Sheet2.xlsx', 'Packing template\nFill in one row for each thing.\nTick it when it is in the bag.'],
  ['Sheet2.xlsx', 'Instructions:\nOne row each\nNo formulas'],
  ['Sheet2.xlsx', 'Made by:\tKim\nVersion:\t2'],
  ['シート2.xlsx', '一行に一つ入力してください。\n終わったら印を付けます。'],
])('leaves out the sheet %s with %j beside a list', (file, text) => {
  expect(itemsOf({ [file]: text, ...FOOD })).toEqual(['Rye', 'Oats'])
})

test.each([
  ['Tools.xlsx', 'Rope', 'Rope'],
  ['Notes.xlsx', 'Item\tDone\nRope\tx', 'Rope'],
  ['Jobs.xlsx', 'Task\tWho\nCall the plumber about the tap.\tKim', 'Call the plumber about the tap.'],
  ['Notes.txt', 'Rope', 'Rope'],
])('keeps the list %s with %j beside another list', (file, text, item) => {
  expect(itemsOf({ ...FOOD, [file]: text })).toEqual(['Rye', 'Oats', item])
})

test('keeps a sheet of notes if there is no other list', () => {
  expect(itemsOf({ 'Notes.xlsx': 'Bring bags' })).toEqual(['Bring bags'])
})
