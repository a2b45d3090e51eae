/** Ann replaces the link while Ben and Eve are away. They edit under the old link, and then Ben opens the new one. */
import { expect, onTestFinished, test } from 'vitest'
import type { Command } from '../../shared/list/commands.ts'
import type { BrowserTab } from '../../shared/sim/page.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { clientOf, LinkBrowsers, successorOf, textsOf } from './replacement/browsers.ts'
import { runReplacementSeed } from './replacement/run.ts'

const submit = (tab: BrowserTab, command: Command): void => void clientOf(tab)!.submit(packCommand(command))
const idOf = (tab: BrowserTab, text: string): string =>
  clientOf(tab)!
    .replica.agreed.view()
    .items.find((item) => item.text === text)!.id
const askedAbout = (tab: BrowserTab): readonly string[] =>
  clientOf(tab)!.heldCopies.request?.changes.map(({ text }) => text) ?? []

function answer(tab: BrowserTab, isAccepted: boolean): void {
  const { heldCopies } = clientOf(tab)!
  void heldCopies.answer(heldCopies.request!.copies, isAccepted)
}

async function replace(all: LinkBrowsers, tab: BrowserTab): Promise<string> {
  void clientOf(tab)!.link.replace()
  await all.pass(30_000, () => successorOf(tab) !== null)
  return all.secretOf(all.open(all.machines[0]!, successorOf(tab)!, tab))
}

/** `pending`: an edit about the item that Eve added or deleted, which Ben makes without a majority. */
async function benOpensNewLink(pending?: (added: string, deleted: string) => Command) {
  const all = new LinkBrowsers(3)
  onTestFinished(() => expect(all.simulation.violation).toBeNull())
  const ann = await all.createList()
  const phone = all.newMachine()
  const [ben, eve] = [all.open(phone, all.first), all.open(all.newMachine(), all.first)]
  await all.pass(4_000)
  all.add(ann, 'milk')
  await all.pass(500)
  const reconnect = all.isolate(all.machines[0]!)
  await all.pass(20_000, () => clientOf(ann)!.canForceNewCluster)
  void clientOf(ann)!.forceNewCluster()
  await all.pass(1_000)
  const secret = await replace(all, ann)
  const milk = idOf(eve, 'milk')
  submit(eve, { type: 'delete', id: milk })
  all.add(eve, 'from Eve')
  all.add(ben, 'door code')
  await all.pass(5_000)
  eve.page!.crash()
  await all.pass(5_000)
  if (pending !== undefined) all.submit(ben.page!, pending(idOf(ben, 'from Eve'), milk))
  await all.pass(500)
  reconnect()
  all.open(phone, secret, ben)
  await all.pass(6_000)
  return { all, ann, ben, eve, phone, secret }
}

test.each([
  ['accepts', true, ['door code', 'from Eve']],
  ['declines', false, ['door code', 'milk']],
])(
  'G25: other people’s edits wait through a reload and in two tabs, until the user %s them',
  async (_, isAccepted, expected) => {
    const { all, ann, ben, phone, secret } = await benOpensNewLink()
    expect(textsOf(ann)).toEqual(['door code', 'milk'])
    const tabs = [all.open(phone, secret, ben), all.open(phone, secret)]
    await all.pass(3_000)
    for (const tab of tabs) expect(askedAbout(tab)).toEqual(['from Eve', 'milk'])
    answer(ben, isAccepted)
    await all.pass(8_000)
    expect([textsOf(ann), ...tabs.map(askedAbout)]).toEqual([expected, [], []])
    expect([...phone.storage.nodes.values()].filter(({ heldFor, merges }) => heldFor ?? merges)).toEqual([])
  },
)

test('G25: the question follows a second replacement, and ends when the other person brings the edits', async () => {
  const { all, ann, ben, eve, phone } = await benOpensNewLink()
  const newest = await replace(all, ann)
  all.open(phone, newest, ben)
  await all.pass(5_000)
  expect([textsOf(ann), askedAbout(ben)]).toEqual([
    ['door code', 'milk'],
    ['from Eve', 'milk'],
  ])
  all.open(all.machines[2]!, newest, eve)
  await all.pass(6_000)
  expect([textsOf(ann), askedAbout(ben)]).toEqual([['door code', 'from Eve'], []])
})

test('G25: a pending item below another person’s item arrives without an answer', async () => {
  const { ann } = await benOpensNewLink((after) => ({ type: 'add', after, text: 'pending' }))
  expect(textsOf(ann)).toEqual(['door code', 'milk', 'pending'])
})

test('G25: a pending edit of another person’s item waits until that item is accepted', async () => {
  const { all, ann, ben } = await benOpensNewLink((id) => ({ type: 'edit', id, revision: 1, text: 'from Ben' }))
  expect(clientOf(ben)!.proposals.count).toBe(0)
  answer(ben, true)
  await all.pass(5_000)
  expect(textsOf(ann)).toEqual(['door code', 'from Ben'])
})

test('C5d: an edit under the new link does not wait for an older one that awaits consent', async () => {
  const { all, ann, ben } = await benOpensNewLink((id) => ({ type: 'edit', id, revision: 1, text: 'from Ben' }))
  all.add(ben, 'rice')
  await all.pass(1_000)
  expect(textsOf(ann)).toEqual(['door code', 'milk', 'rice'])
  answer(ben, true)
  await all.pass(5_000)
  expect(textsOf(ann)).toEqual(['door code', 'from Ben', 'rice'])
})

test('G25: a pending restore does not overtake the deletion that it reverts', async () => {
  const { all, ann, ben } = await benOpensNewLink((_, id) => ({ type: 'restore', id }))
  answer(ben, true)
  await all.pass(5_000)
  expect(textsOf(ann)).toContain('milk')
})

test('G25: a pending edit still waits for the answer after a second replacement', async () => {
  const { all, ann, ben, phone } = await benOpensNewLink((_, id) => ({ type: 'restore', id }))
  all.open(phone, await replace(all, ann), ben)
  await all.pass(5_000)
  answer(ben, true)
  await all.pass(5_000)
  expect(textsOf(ann)).toContain('milk')
})

test.each([
  [35, 'an accepted item may be missing if a deletion of it was agreed late'],
  [42, 'a merge may attribute a deletion that the list has applied to the excluded person'],
  [51, 'the excluded person’s deletion needs consent although a union repeated it under another user’s id'],
])('G25a: seed %i of the simulation of replaced links: %s', async (seed) => {
  expect((await runReplacementSeed({ seed })).violation).toBeNull()
})
