/** What a backup does with the previous one when the store has lost lists or rooms. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, test, vi } from 'vitest'
import { fails, flotilla } from './flotilla-command.ts'
import { newFolder, startKeeper, withStorage } from './folders.ts'
import { holder, roomHolder } from './store-socket.ts'
import { describeEachStore, FOLDER } from './stores.ts'

vi.setConfig({ testTimeout: 90_000 })

describeEachStore((store) => {
  /** A store that a server has used, and the ids of the rooms that it was asked to keep, by their secrets. */
  async function storeWith(...secrets: readonly (string | undefined)[]) {
    const keep = await store.create()
    const server = await startKeeper(keep)
    const ids: string[] = []
    for (const secret of secrets) ids.push((await roomHolder(server, secret)).room)
    await server.close()
    // A server creates its folder only for the first list.
    if (store === FOLDER) await withStorage(keep, (storage) => storage.write([{ type: 'del', key: 'none' }]))
    return { keep, ids, commands: store.commands(keep) }
  }

  async function goodBackup(...secrets: readonly (string | undefined)[]) {
    const [file, stored] = [newFolder(), await storeWith(...secrets)]
    await stored.commands.backUp(file)
    return { ...stored, file, bytes: readFileSync(file) }
  }

  test('K32c: `backup` of a store that has lost everything fails, and neither replaces nor creates a file', async () => {
    const [{ file, bytes }, { keep }] = [await goodBackup(undefined), await storeWith()]
    for (const target of [file, `${file}.dated`]) {
      expect(await flotilla(keep, 'backup', target).ended).toEqual(fails('nothing is kept there, so no backup was'))
    }
    expect([readFileSync(file), readdirSync(dirname(file)).length]).toEqual([bytes, 1])
  })

  test('K32c: after a loss, the good backup stays although a room has returned, and new lists are saved beside it', async () => {
    const returned = 'abcdefghijklmnopqrstuw'
    const [{ file, bytes }, { keep, commands }] = [await goodBackup(undefined, returned), await storeWith(returned)]
    await holder(await startKeeper(keep))
    const beside = `${file}.after-loss-1.backup`
    const ended = await flotilla(keep, 'backup', file).ended
    for (const text of [`lacks 1 of the lists and rooms in ${file}`, beside]) expect(ended).toEqual(fails(text))
    await expect(commands.backUp(file)).rejects.toThrow(beside)
    await expect((await storeWith(undefined)).commands.backUp(file)).rejects.toThrow('after-loss-2.backup')
    expect(readFileSync(file)).toEqual(bytes)

    const restored = store.commands(await store.create())
    await restored.restore(beside, false)
    expect((await restored.inventory()).lists).toHaveLength(2)
    await restored.restore(file, false)
    await expect(restored.backUp(file)).resolves.toEqual([])
  })

  test('K32c: a backup is replaced after the last room was deleted, and then protects the record of that', async () => {
    const { file, bytes, commands, ids } = await goodBackup(undefined)
    await commands.delete(ids[0]!)
    await commands.backUp(file)
    expect(readFileSync(file)).not.toEqual(bytes)
    await expect((await storeWith(undefined)).commands.backUp(file)).rejects.toThrow('lacks 1 of')
  })

  test('K32c: a damaged backup is replaced', async () => {
    const { file, bytes } = await goodBackup(undefined)
    writeFileSync(file, bytes.subarray(0, -1))
    await expect((await storeWith(undefined)).commands.backUp(file)).resolves.toEqual([])
  })
})
