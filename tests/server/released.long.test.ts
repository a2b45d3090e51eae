/** The folders and the backup files of releases 5f98917a and 569c7f13 open without loss. */
import { writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { openRoom } from '../../library/room/open-in-node.ts'
import { restoreBackup } from '../../server/keeper/backup.ts'
import { NodeBrowser } from '../support/node-tab.ts'
import { readFixture } from '../support/released.ts'
import { newFolder, RELEASED_ENCRYPTED, RELEASED_WITH_BACKUP, releasedFolder, startKeeper } from './folders.ts'

/** The number by which a server tells pages of that release that their link was replaced. */
const REPLACED = 999_999_999_999_999
const { keeper } = RELEASED_WITH_BACKUP
const { secrets } = readFixture('released-browsers-6') as { readonly secrets: { readonly replaced: string } }

async function folderOf(release: typeof RELEASED_WITH_BACKUP, kind: string): Promise<string> {
  if (kind === 'folder') return releasedFolder('keeper', release)
  const [folder, file] = [newFolder(), newFolder()]
  writeFileSync(file, Buffer.from(release.backup, 'base64'))
  await restoreBackup(folder, file)
  return folder
}

test.each(['folder', 'backup'])(
  'K30, K32: a keeper with a %s of 5f98917a serves its list and reports the replaced link',
  async (kind) => {
    const server = await startKeeper(await folderOf(RELEASED_WITH_BACKUP, kind))
    const tab = await new NodeBrowser(server.port).open(secrets.replaced)
    await expect.poll(() => tab.keepStatus, { timeout: 10_000 }).toMatchObject({ keeps: false, decidedAt: REPLACED })
    tab.close()
    expect(await server.itemsOf(keeper.lists[0]!)).toEqual(['Baking', 'Marzipan', 'Flour'])
    expect(await server.problems()).toEqual({})
  },
)

test.each(['folder', 'backup'])(
  'K30, K32: a keeper with a %s of 569c7f13 serves its encrypted and its readable list',
  async (kind) => {
    const server = await startKeeper(await folderOf(RELEASED_ENCRYPTED, kind))
    const [encrypted, readable] = RELEASED_ENCRYPTED.keeper.lists
    expect(await server.itemsOf(encrypted!)).toEqual(['Gear', 'Tent', 'Eggs 🥚', 'Rope', 'Lantern'])
    expect(await server.itemsOf(readable!)).toEqual(['Flour'])
    expect(await server.problems()).toEqual({})
  },
)

test.each([
  ['5f98917a', RELEASED_WITH_BACKUP],
  ['569c7f13', RELEASED_ENCRYPTED],
])('K30: the room of format 2 in a folder of %s opens with its link and state', async (_, release) => {
  const { room } = release
  const opened = await openRoom({
    start: { count: 0 },
    commands: { count: (state) => ++state.count },
    timers: { count: () => 1 },
    link: `http://localhost:${(await startKeeper(newFolder())).port}/`,
    folder: releasedFolder('room', release),
  })
  expect([opened.link.split('#')[1], await opened.do.count()]).toEqual([room.secret, room.count + 1])
  await opened.leave()
})
