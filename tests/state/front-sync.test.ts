/** What the front page counts if another tab changes the outbox while the server's log is downloaded. */
import { expect, test, vi } from 'vitest'
import type { StoredSummary } from '../../client/state/front-page.ts'
import { FrontSync } from '../../client/state/front-sync.ts'
import { storeCounts } from '../../client/state/list-counts.ts'
import type { Browser } from '../../client/tab/browser.ts'
import { readKeptList } from '../../client/tab/read-kept-list.ts'
import { storedState } from '../../shared/list-client/stored-list.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Machine, ROOM } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'

vi.mock('../../client/tab/read-kept-list.ts', () => ({ readKeptList: vi.fn() }))
vi.mock('../../client/state/list-counts.ts', () => ({ countsOf: () => ({}), storeCounts: vi.fn() }))

test('K15: the front page counts each edit once if it leaves, stays in or enters the outbox during the download', async () => {
  const browser = (await Machine.withList()).options('front')
  const { outbox } = browser
  const { replica } = (await storedState(browser, ROOM))!
  await outbox.put(ROOM, 'tab', 1, packCommand(add('leaves')))
  await outbox.put(ROOM, 'tab', 2, packCommand(add('stays')))
  vi.mocked(readKeptList).mockImplementation(async () => {
    await outbox.settle(ROOM, 'tab', 1)
    await outbox.put(ROOM, 'tab', 3, packCommand(add('enters')))
    return { version: 'before the edits', replica: async () => replica }
  })
  const counted = new AbortController()
  const options = { signal: counted.signal, isThorough: false, report: () => counted.abort(), handleVisit: () => {} }
  const list = { record: { room: ROOM }, expectsLog: true, mayBeKept: true } as StoredSummary
  await new FrontSync(browser as unknown as Browser, options).run([list])
  expect(storeCounts).toHaveBeenCalledExactlyOnceWith(list.record, expect.objectContaining({ items: 3 }))
})
