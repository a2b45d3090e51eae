/** Runs the folder commands as root on another user's folder. That user is only a number, so no account is needed. */
import { spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { chmodSync, chownSync, mkdirSync, readdirSync, renameSync, rmSync, statSync, watch } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { writeBackup } from '../../server/keeper/folder/folder-backup.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { bundledProgram } from '../support/server-bundle.ts'
import { fileIn, foldersOf, modeOf, newFolder, put, recordsOf, releasedFolder, withStorage } from './folders.ts'

const USER = 61_234
const ID = keysOf(foldersOf('0.3.0').keeper.lists[0]!.secret).room
const PROGRAM = await bundledProgram('keeper/commands')

const treeOf = (folder: string): readonly string[] => [
  folder,
  ...readdirSync(folder, { recursive: true }).map((name) => join(folder, String(name))),
]
const ownedByRoot = (folder: string): readonly string[] => treeOf(folder).filter((path) => statSync(path).uid === 0)

/** As under systemd's DynamicUser, the user owns `state`, but only root may enter its parent. */
async function installation(source = releasedFolder()) {
  const [state, file] = [newFolder(), newFolder()]
  const folder = join(state, 'lists')
  mkdirSync(state)
  renameSync(source, folder)
  await writeBackup(folder, file)
  for (const path of treeOf(state)) chownSync(path, USER, USER)
  return { state, folder, file }
}

/** Large enough that a command is still at work when a signal arrives. */
async function largeFolder(): Promise<string> {
  const folder = releasedFolder()
  await withStorage(folder, (storage) => storage.write([put('padding', randomBytes(16_000_000))]))
  return folder
}

function flotilla(folder: string, ...args: readonly string[]) {
  const child = spawn(process.execPath, [PROGRAM, ...args], { env: { KEEP: folder } })
  let output = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += String(chunk)))
  const ended = once(child, 'close').then(([code]) => ({ code, output }))
  return {
    succeeds: async (text = '') => expect(await ended).toEqual({ code: 0, output: expect.stringContaining(text) }),
    async killWhenCreated(within: string, name: RegExp, signal: NodeJS.Signals): Promise<void> {
      const watcher = watch(within, (_, file) => name.test(file ?? '') && !child.killed && child.kill(signal))
      expect(await ended.finally(() => watcher.close())).toMatchObject({ output: '' })
    },
  }
}

describe.runIf(process.getuid?.() === 0)("root's commands on a service user's folder", () => {
  test('K32: the folder that `restore` sets aside belongs to the user, and rolls the restore back', async () => {
    const { state, folder } = await installation()
    const [file, previous] = [newFolder(), newFolder()]
    await writeBackup(releasedFolder('room'), file)
    await flotilla(folder, 'restore', file).succeeds(`are in ${folder}.before-restore-`)
    expect(ownedByRoot(state)).toEqual([])
    await flotilla(fileIn(state, /before-restore/), 'backup', previous).succeeds()
    await flotilla(folder, 'restore', previous).succeeds()
    expect(await recordsOf(folder)).toEqual(await recordsOf(releasedFolder()))
  })

  test('`restore` gives every missing folder on the path to the owner of the nearest existing one', async () => {
    const { state, file } = await installation()
    await flotilla(join(state, '.flotilla/lists'), 'restore', file).succeeds('Restored 4 lists')
    expect(ownedByRoot(state)).toEqual([])
  })

  test("`repair`, `delete` and `lists` leave no file of root's, even if there was one before", async () => {
    const { state, folder } = await installation()
    rmSync(join(folder, 'CURRENT'))
    chownSync(fileIn(folder, /\.ldb$/), 0, 0)
    for (const args of [['repair'], ['delete', ID], ['lists']]) {
      await flotilla(folder, ...args).succeeds()
      expect(ownedByRoot(state)).toEqual([])
    }
  })

  test("`restore` keeps a folder of root's usable for the user who writes to it through its group", async () => {
    const { folder, file } = await installation()
    chownSync(folder, 0, USER)
    chmodSync(folder, 0o770)
    await flotilla(folder, 'restore', file).succeeds()
    expect([modeOf(folder), ownedByRoot(folder)]).toEqual([0o770, [folder]])
  })

  test.each(['restore', 'delete'])("`%s` leaves no file of root's when it is killed midway", async (command) => {
    const { state, folder, file } = await installation(await largeFolder())
    await flotilla(folder, command, command === 'delete' ? ID : file).killWhenCreated(
      folder,
      /staging|\.ldb$/,
      'SIGKILL',
    )
    expect(ownedByRoot(state)).toEqual([])
  })

  test("`backup` gives its file to the user only in that user's folder, or in place of that user's file", async () => {
    const { state, folder, file } = await installation()
    const ownerAfterBackup = async (target: string): Promise<number> => {
      await flotilla(folder, 'backup', target).succeeds()
      return statSync(target).uid
    }
    expect(await ownerAfterBackup(join(state, 'lists.backup'))).toBe(USER)
    chownSync(file, USER, USER)
    expect(await ownerAfterBackup(file)).toBe(USER)
    chownSync(file, USER + 1, USER + 1)
    expect(await ownerAfterBackup(file)).toBe(0)
  })

  test('`backup` removes its partial file on Ctrl-C', async () => {
    const file = newFolder()
    await flotilla(await largeFolder(), 'backup', file).killWhenCreated(dirname(file), /partial$/, 'SIGINT')
    expect(readdirSync(dirname(file))).toEqual([])
  })
})
