import { statfsSync } from 'node:fs'
import { statfs } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { expect, test, vi } from 'vitest'
import { hasFreeSpace } from '../../server/keeper/leveldb/free-space.ts'

vi.mock('node:fs/promises', { spy: true })

const MEGABYTE = 1024 * 1024
const real = statfsSync(tmpdir())

test.skipIf(process.platform !== 'linux' || real.bsize !== 4096).each([
  [31, false],
  [33, true],
])('K30b: %i MB are counted in fragments on a file system with a transfer size of 1 MB', async (free, hasSpace) => {
  vi.mocked(statfs).mockResolvedValue(
    Object.assign(statfsSync(tmpdir()), { bsize: MEGABYTE, bavail: (free * MEGABYTE) / 4096 }),
  )
  expect(await hasFreeSpace(tmpdir())).toBe(hasSpace)
})
