/** The registry's records as released builds store them, and what the code sees of them. */
import { expect, test } from 'vitest'
import { MemoryRegistry } from '../../shared/adapters/memory-storage.ts'
import { putConflicts, putFact, putHeldCopy, splitRecords, updateConflicts } from '../../shared/supervisor/records.ts'

const NODE = { node: 'n', room: 'r', lastTerm: 2, lastIndex: 7, incarnation: 3, retired: false }
const EMPTY = { room: 'r', lastTerm: 0, lastIndex: 0, incarnation: 1, retired: true, clashes: [] }
const CONFLICTS = { ...EMPTY, node: 'clashes of n', lastIndex: 7, cluster: 'a', clashes: [{ id: 'c' }], isIn: true }
const FOUND = { cluster: 'a', lastIndex: 7, conflicts: [{ id: 'c' }], isMerged: true }
const PEOPLE = [{ id: 'p', name: 'Ada' }]
const COPY = { ...NODE, node: 'h', retired: true }
const HELD = { ...COPY, clashes: [], heldFor: PEOPLE }

test('splitRecords separates nodes, conflicts and held copies, and ignores a fact of a newer build', () => {
  const records = splitRecords([CONFLICTS, HELD, { ...EMPTY, node: 'unknown of r', link: 'x' }, NODE])
  expect(records.nodes).toEqual([NODE])
  expect(records.heldCopies).toEqual([{ record: COPY, people: PEOPLE }])
  expect(records).toMatchObject({ conflicts: [FOUND], contentKeys: ['clashes of n', 'h', 'n'], hasOnlyNodes: false })
})

test('conflicts and held copies are stored as retired nodes with `clashes`', async () => {
  const registry = new MemoryRegistry()
  await putConflicts(registry, 'r', 'n', FOUND)
  await putHeldCopy(registry, COPY, PEOPLE)
  expect(await registry.nodes('r')).toEqual([CONFLICTS, HELD])
})

test('conflicts that an early build stored in the record of a node are updated there', async () => {
  const registry = new MemoryRegistry()
  const early = { ...NODE, retired: true, clashes: [{ id: 'c' }, { id: 'd' }], isIn: true }
  for (const record of splitRecords([early]).conflicts) {
    await updateConflicts(registry, record, { conflicts: [{ id: 'd' }] })
  }
  expect(await registry.nodes('r')).toEqual([{ ...early, clashes: [{ id: 'd' }] }])
})

test.each([
  ['replacedBy', 'replaced of r'],
  ['newSecret', 'new secret of r'],
  ['successorRoom', 'successor of r'],
  ['copySecret', 'copy secret of r'],
  ['keptPredecessor', 'kept predecessor of r'],
  ['encryptedPredecessor', 'encrypted predecessor of r'],
  ['markers', 'markers of r'],
] as const)('the link fact %s is stored under "%s"', async (fact, key) => {
  const registry = new MemoryRegistry()
  await putFact(registry, 'r', fact, 'value')
  const stored = await registry.nodes('r')
  expect(stored).toEqual([{ ...EMPTY, node: key, link: 'value' }])
  expect(splitRecords(stored).link).toEqual({ ...splitRecords([]).link, [fact]: 'value' })
})
