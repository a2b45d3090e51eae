/** Headings that several pages add at once. Rows are written as "#Bakery bread". */
import { expect, test } from 'vitest'
import { Edits } from '../../client/state/edits.ts'
import { mergeCommands, SectionMerger } from '../../client/state/section-merge.ts'
import { bytesOf } from '../../client/tab/encode-command.ts'
import { diffLists } from '../../shared/list-client/diff.ts'
import { END, type Command } from '../../shared/list/commands.ts'
import type { List } from '../../shared/list/list.ts'
import { headingOf } from '../../shared/list/sections.ts'
import { Copy } from '../list-client/two-states.ts'
import { BrowsersFixture } from '../supervisor/fixture.ts'
import type { Machine } from '../supervisor/machine.ts'
import fc from '../support/fast-check.ts'

const lineOf = (row: string) => ({ text: row.replace('#', ''), ...(row.startsWith('#') && { heading: true as const }) })
const rowsOf = (list: List): string =>
  list
    .view()
    .items.map(({ text, heading }) => (heading ? `#${text}` : text))
    .join(' ')

async function openPage(fixture: BrowsersFixture, machine: Machine, name: string) {
  const { clock } = fixture.laptop
  let page: { readonly edits: Edits; readonly merger: SectionMerger } | null = null
  const changed = (): void => void clock.wake(clock.now() + 16, () => page?.merger.update())
  const client = await fixture.tab(machine, name, changed, {
    handleResult: (...result) => page?.edits.handleResult(...result),
  })
  const edits = new Edits(client)
  page = { edits, merger: new SectionMerger(client, edits.arrivals, clock, changed) }
  const type = (rows: string): void => {
    for (const row of rows.split(' ')) {
      edits.add(edits.view().overlay.items.at(-1)?.id ?? null, [{ ...lineOf(row), done: false }])
    }
  }
  const close = (): void => {
    page = null
    client.leave()
  }
  await fixture.pass(5_000)
  return { client, edits, type, close, rows: () => rowsOf(client.replica.agreed) }
}

async function twoPages() {
  const fixture = await BrowsersFixture.open(5)
  return {
    fixture,
    laptop: await openPage(fixture, fixture.laptop, 'a'),
    phone: await openPage(fixture, fixture.phone, 'b'),
  }
}

const ONE_SECTION = /^#Bakery (bread rolls|rolls bread)$/

test.each([
  ['laptop', '#Bakery rolls'],
  ['phone', '#Bakery bread'],
] as const)(
  'C37: simultaneous headings become one section, which stays when the %s undoes its adds',
  async (who, left) => {
    const { fixture, ...pages } = await twoPages()
    pages.laptop.type('#Bakery bread')
    pages.phone.type('#Bakery rolls')
    await fixture.pass(3_000)
    const { edits, rows } = pages[who]
    expect(rows()).toMatch(ONE_SECTION)
    expect(edits.toasts).toEqual([])
    edits.undo(null)
    edits.undo(null)
    await fixture.pass(3_000)
    expect(rows()).toBe(left)
    edits.redo()
    await fixture.pass(3_000)
    expect(rows()).toMatch(ONE_SECTION)
  },
)

test('C37: a heading from the outbox of a closed page is merged', async () => {
  const { fixture, laptop, phone } = await twoPages()
  laptop.type('#Bakery bread')
  phone.type('#Bakery rolls')
  phone.close()
  const reloaded = await openPage(fixture, fixture.phone, 'c')
  expect(reloaded.rows()).toMatch(ONE_SECTION)
})

/** A list to which each session has added its rows. */
function listWith(rowsBySession: Readonly<Record<string, string>>): Copy {
  const copy = new Copy()
  for (const [session, rows] of Object.entries(rowsBySession)) {
    for (const row of rows.split(' ')) copy.do(session, { type: 'add', after: END, ...lineOf(row) })
  }
  return copy
}

function merge(copy: Copy, commands = mergeCommands(copy.agreed), session = 'merger'): string {
  for (const command of commands) copy.do(session, command)
  return rowsOf(copy.agreed)
}

const TWICE = { ada: '#Bakery bread #Dairy milk', ben: '#bakery rolls' }

test.each<[string, Command, string]>([
  [
    'adds to the second',
    { type: 'add', after: END, section: 'ben.1', text: 'pie' },
    '#Bakery bread rolls pie #Dairy milk',
  ],
  [
    'renames the second',
    { type: 'edit', id: 'ben.1', revision: 1, text: 'Buns' },
    '#Bakery bread #Dairy milk #Buns rolls',
  ],
  ['deletes the first', { type: 'delete', id: 'ada.1' }, 'bread #Dairy milk #bakery rolls'],
  ['moves the second', { type: 'move', id: 'ben.1', after: null }, '#bakery rolls bread #Dairy milk'],
  ['converts the second', { type: 'convert', id: 'ben.1', heading: false }, '#Bakery bakery bread #Dairy milk rolls'],
])('C37b: a merge keeps the edit of a user who %s heading just before it', (_, command, rows) => {
  const copy = listWith(TWICE)
  const stale = mergeCommands(copy.agreed)
  copy.do('chi', command)
  merge(copy, stale)
  expect(merge(copy)).toBe(rows)
})

test('C37: a late add to a merged heading reaches the merged section, and a repeated merge changes nothing', () => {
  const copy = listWith(TWICE)
  const commands = mergeCommands(copy.agreed)
  merge(copy)
  copy.do('ben', { type: 'add', after: END, section: 'ben.1', text: 'pie' })
  expect(merge(copy, commands)).toBe('#Bakery bread rolls pie #Dairy milk')
})

test('C37a: headings that one page repeats or that a user renames are not merged', () => {
  const copy = listWith({ ada: '#Lunch soup #Tuesday #Lunch rice', ben: '#Supper' })
  copy.do('ben', { type: 'edit', id: 'ben.1', revision: 1, text: 'Lunch' })
  expect(mergeCommands(copy.agreed)).toEqual([])
})

test('C37c: a union follows a heading that one cluster merged into a heading that the other cluster merged', () => {
  const old = listWith({ chi: '#Bakery pie', ada: '#Bakery bread', ben: '#Bakery rolls' })
  const now = listWith({ ben: '#Bakery rolls', chi: '#Bakery pie' })
  merge(old, mergeCommands(old.agreed).slice(0, 2), 'ada')
  merge(now)
  now.do('dan', { type: 'add', after: END, text: 'cake' })
  old.do('chi', { type: 'add', after: 'chi.2', text: 'buns' })
  expect(now.unite(old, diffLists(old, now, 0))).toEqual([])
  expect(rowsOf(now.agreed)).toMatch(/^#Bakery( \w+){5}$/)
})

test('C37: after any adds, merges and unions in three clusters, each item is under the one heading that it was added to', async () => {
  const step = fc.record({ what: fc.constantFrom('add', 'add', 'merge', 'union'), here: fc.nat(2), other: fc.nat(2) })
  const property = fc.property(fc.array(step, { maxLength: 25, size: 'max' }), (steps) => {
    const copies = [new Copy(), new Copy(), new Copy()] as const
    const unite = (copy: Copy, old: Copy): void => {
      const diff = diffLists(old, copy, 0)
      expect([...diff.conflicts, ...copy.unite(old, diff)]).toEqual([])
    }
    for (const { what, here, other } of steps) {
      const [copy, session, text] = [copies[here]!, `page${here}`, `aisle${other}`]
      const heading = () => copy.agreed.view().items.find((item) => item.heading && item.text === text)
      if (what === 'merge') merge(copy, undefined, session)
      else if (what === 'union') unite(copy, copies[other]!)
      else {
        if (heading() === undefined) copy.do(session, { type: 'add', after: END, text, heading: true })
        copy.do(session, { type: 'add', after: END, section: heading()!.id, text })
      }
    }
    const [last] = copies
    for (const old of copies) unite(last, old)
    merge(last)
    const { items } = last.agreed.view()
    const adds = steps.filter(({ what }) => what === 'add')
    expect(items).toHaveLength(adds.length + new Set(adds.map(({ other }) => other)).size)
    for (const { id, text } of items) expect(headingOf(last.agreed.order.find(id))?.item.text).toBe(text)
  })
  await fc.assert(property, { numRuns: 200 })
})

test('C37a: a heading that a program repeats from another page stays, also when the list is opened again', async () => {
  const { fixture, laptop, phone } = await twoPages()
  laptop.type('#Lunch soup #Tuesday')
  await fixture.pass(3_000)
  phone.client.enqueue(bytesOf({ type: 'add', after: END, text: 'Lunch', heading: true }, phone.client.replica.level))
  await fixture.pass(3_000)
  phone.close()
  const reloaded = await openPage(fixture, fixture.phone, 'c')
  reloaded.type('#Supper')
  await fixture.pass(3_000)
  expect(reloaded.rows()).toBe('#Lunch soup #Tuesday #Lunch #Supper')
})

test('C37a: a plan that repeats a heading keeps its structure when another page adds that heading too', () => {
  const plan = '#Monday #Lunch soup #Tuesday #Lunch rice'
  expect(merge(listWith({ ben: plan, ada: '#Lunch pie #Tuesday' }))).toBe(`${plan} #Lunch pie #Tuesday`)
})
