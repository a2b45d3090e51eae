/** The folders and the backup file of release 5f98917a open without loss. */
import { writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { openRoom } from '../../library/room/open-in-node.ts'
import { restoreBackup } from '../../server/keeper/backup.ts'
import { NodeBrowser } from '../support/node-tab.ts'
import { readFixture } from '../support/released.ts'
import { newFolder, RELEASED_WITH_BACKUP, releasedFolder, startKeeper } from './folders.ts'

/** The number by which a server tells pages of that release that their link was replaced. */
const REPLACED = 999_999_999_999_999
const { keeper, room, backup } = RELEASED_WITH_BACKUP
const { secrets } = readFixture('released-browsers-6') as { readonly secrets: { readonly replaced: string } }

async function restoredFolder(): Promise<string> {
  const [folder, file] = [newFolder(), newFolder()]
  writeFileSync(file, Buffer.from(backup, 'base64'))
  await restoreBackup(folder, file)
  return folder
}

test.each(['folder', 'backup'])(
  'K30, K32: a keeper with a %s of 5f98917a serves its list and reports the replaced link',
  async (kind) => {
    const server = await startKeeper(
      kind === 'folder' ? releasedFolder('keeper', RELEASED_WITH_BACKUP) : await restoredFolder(),
    )
    const tab = await new NodeBrowser(server.port).open(secrets.replaced)
    await expect.poll(() => tab.keepStatus, { timeout: 10_000 }).toMatchObject({ keeps: false, decidedAt: REPLACED })
    tab.close()
    expect(await server.itemsOf(keeper.lists[0]!)).toEqual(['Baking', 'Marzipan', 'Flour'])
    expect(await server.problems()).toEqual({})
  },
)

test('K30: the room of format 2 in a folder of 5f98917a opens with its link and state', async () => {
  const opened = await openRoom({
    start: { count: 0 },
    commands: { count: (state) => ++state.count },
    timers: { count: () => 1 },
    link: `http://localhost:${(await startKeeper(newFolder())).port}/`,
    folder: releasedFolder('room', RELEASED_WITH_BACKUP),
  })
  expect([opened.link.split('#')[1], await opened.do.count()]).toEqual([room.secret, room.count + 1])
  await opened.leave()
})
