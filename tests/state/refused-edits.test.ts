/** Refused text is stored until its author resubmits or dismisses it. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { Edits } from '../../client/state/edits.ts'
import { withRefused } from '../../client/state/items.ts'
import { Refusals } from '../../client/state/refused-edits.ts'
import { forgetKey } from '../../client/storage/web-storage.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { Machine } from '../supervisor/machine.ts'

/** A fake localStorage. As in a browser, its own keys are the stored keys. */
let stored: Record<string, string>
beforeEach(() => {
  stored = Object.create({
    getItem: (key: string) => stored[key] ?? null,
    setItem: (key: string, value: string) => void (stored[key] = value),
    removeItem: (key: string) => delete stored[key],
  }) as Record<string, string>
  vi.stubGlobal('localStorage', stored)
})
afterEach(() => {
  forgetKey('room')
  vi.unstubAllGlobals()
})

const LONG = ['Tent ', 'Stove '].map((word) => word.repeat(50_000))

async function pages() {
  const client = await ListClient.open((await Machine.withList()).options('t1'), () => {})
  const open = (room = 'room') => new Edits(client, undefined, room)
  return { open, shown: (edits: Edits) => edits.shownVersions.refused.map(({ item }) => item.text.slice(0, 5)) }
}

test('refused text survives a reload, is shared by all tabs, and disappears from all of them when dismissed', async () => {
  const { open, shown } = await pages()
  const first = open()
  first.add(null, [{ text: LONG[0]!, done: false }])
  const next = open()
  next.add(null, [{ text: LONG[1]!, done: false }])
  expect(shown(next)).toEqual(['Tent ', 'Stove'])
  expect(shown(first)).toEqual(['Tent ', 'Stove'])
  expect(first.shownVersions.refused[0]).toBe(first.shownVersions.refused[0])
  first.dismiss(first.shownVersions.refused[0]!.item.id)
  expect(shown(next)).toEqual(['Stove'])
  expect(shown(open('another'))).toEqual([])
  forgetKey('room')
  expect(shown(open())).toEqual([])
})

/** The first word of each row that the page shows. */
const rowsOf = (edits: Edits): readonly string[] =>
  withRefused(edits.view().overlay.items, edits.shownVersions.refused).map(({ text }) => text.split(' ')[0]!)

test('several refused texts are shown in the order in which they were written', async () => {
  const edits = (await pages()).open()
  edits.add(
    null,
    ['Rope', ...LONG, 'Map'].map((text) => ({ text, done: false })),
  )
  expect(rowsOf(edits)).toEqual(['Rope', 'Tent', 'Stove', 'Map'])
})

test('refused texts keep their order while they are added again one by one', async () => {
  const edits = (await pages()).open()
  const status = { is: 'refused', why: 'deleted', by: null } as const
  for (const text of ['Tent', 'Stove', 'Map']) {
    new Refusals('room').set(text, { item: { id: text, text, revision: 0, done: false, status }, after: null })
  }
  for (const id of ['Stove', 'Tent', 'Map']) {
    edits.resubmit(id)
    expect(rowsOf(edits)).toEqual(['Tent', 'Stove', 'Map'])
  }
  expect(edits.shownVersions.refused).toEqual([])
})

test('damaged localStorage counts as no refused texts, and without localStorage they last as long as the page', async () => {
  const { open, shown } = await pages()
  for (const damaged of ['{', '{}', '[1, ["a", null], ["b", { "item": {} }]]']) {
    stored['flotilla:refused:room'] = damaged
    expect(shown(open())).toEqual([])
  }
  vi.stubGlobal('localStorage', undefined)
  const edits = open()
  edits.add(null, [{ text: LONG[0]!, done: false }])
  expect(shown(edits)).toEqual(['Tent '])
})

test('refused texts are read and written in the format of released builds', async () => {
  const item = {
    id: 'ana.1',
    text: 'Tent',
    revision: 0,
    done: false,
    standing: { is: 'refused', why: 'deleted', by: null },
  }
  const released = JSON.stringify([['ana.1', { item, after: null }]])
  stored['flotilla:refused:room'] = released
  const { open, shown } = await pages()
  expect(shown(open())).toEqual(['Tent'])
  const refusals = new Refusals('room')
  expect(refusals.get('ana.1')?.item.status).toEqual(item.standing)
  refusals.set('ana.1', refusals.get('ana.1')!)
  delete stored['flotilla:refused:room']
  await Promise.resolve()
  expect(stored['flotilla:refused:room']).toBe(released)
})

function refuse(refusals: Refusals, text: string): void {
  const status = { is: 'refused', why: 'deleted', by: null } as const
  refusals.set(text, { item: { id: text, text, revision: 0, done: false, status }, after: null })
}

const storedIds = (): readonly string[] =>
  (JSON.parse(stored['flotilla:refused:room']!) as [string][]).map(([id]) => id)

test('all of 1,200 texts that are refused together are stored, in one write', async () => {
  const setItem = vi.spyOn(Object.getPrototypeOf(stored) as Storage, 'setItem')
  const texts = Array.from({ length: 1_200 }, (_, at) => `Item ${at}`)
  const refusals = new Refusals('room')
  for (const text of texts) refuse(refusals, text)
  await Promise.resolve()
  expect(storedIds()).toEqual(texts)
  expect(setItem).toHaveBeenCalledOnce()
})

test('a refused text that localStorage has no room for survives reopening the list and a write of another tab', async () => {
  const refusals = new Refusals('room')
  refuse(refusals, 'Tent')
  await Promise.resolve()
  vi.spyOn(Object.getPrototypeOf(stored) as Storage, 'setItem').mockImplementationOnce(() => {
    throw new DOMException('full', 'QuotaExceededError')
  })
  refuse(refusals, 'Rope')
  await Promise.resolve()
  stored['flotilla:refused:room'] = stored['flotilla:refused:room']!.replaceAll('Tent', 'Lamp')
  const reopened = new Refusals('room')
  expect(reopened.all.map(({ item }) => item.text)).toEqual(['Lamp', 'Rope'])
  expect(reopened.isUnsaved).toBe(true)
  reopened.delete('Lamp')
  await Promise.resolve()
  expect([storedIds(), reopened.isUnsaved]).toEqual([['Rope'], false])
})
