/** What the keeper's registry makes of records that it cannot read. */
import { expect, test } from 'vitest'
import type { KeyValueStore } from '../../shared/keeper/key-value.ts'
import { KeeperRegistry } from '../../shared/keeper/registry.ts'

test('a damaged record stands for a node only if its key names one, not conflicts or a fact about the link', async () => {
  const keys = ['clashes of n', 'exposed of r', 'new secret of r', 'fact of a newer build of r', 'n']
  const storage = {
    under: async () => keys.map((key) => [key, Uint8Array.of(0xff)]),
    problems: { warn: () => {} },
  } as unknown as KeyValueStore // `nodes` uses nothing else.
  const records = await new KeeperRegistry(storage).nodes('r')
  expect(records.map(({ node }) => node)).toEqual(['n'])
})
