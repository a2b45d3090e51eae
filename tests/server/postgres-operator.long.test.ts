/** What an operator does with a database: starting a server, the commands, and moving from and to a folder. */
import { once } from 'node:events'
import { readdirSync, writeFileSync } from 'node:fs'
import { createServer, type AddressInfo, type Socket } from 'node:net'
import { dirname, join } from 'node:path'
import { describe, expect, test, vi } from 'vitest'
import { DAY } from '../../server/keeper/limits.ts'
import { NodeBrowser } from '../support/node-tab.ts'
import { hasPostgres, PASSWORD, query } from '../support/postgres.ts'
import { freePort } from '../support/free-port.ts'
import { emptyPage, spawnServer } from '../support/site.ts'
import { agingServer } from './aging-server.ts'
import { ended, start } from './fixture.ts'
import { fails, flotilla, succeeds } from './flotilla-command.ts'
import { ENCRYPTED, encryptedFolder, foldersOf, newFolder, releasedFolder } from './folders.ts'
import { holder, OK, part, refused, roomHolder, storeSocket } from './store-socket.ts'
import { DATABASE, sharedPostgres } from './stores.ts'

vi.setConfig({ testTimeout: 90_000 })

const run = (keep: string, ...args: readonly string[]) => flotilla(keep, ...args).ended
const SOON = { timeout: 20_000 }

async function backupOf(keep: string): Promise<string> {
  const file = newFolder()
  expect(await run(keep, 'backup', file)).toEqual(succeeds('Backed up'))
  return file
}

async function outputOfServer(settings: Record<string, string>): Promise<string> {
  const server = await spawnServer(emptyPage(), 0, 'localhost', [], settings)
  ended.push(() => server.child.kill('SIGKILL'))
  return server.output()
}

/** An authentication request of PostgreSQL's protocol. */
function authentication(code: number, text: string): Buffer {
  const message = Buffer.concat([Buffer.from('R'), Buffer.alloc(8), Buffer.from(text)])
  message.writeInt32BE(message.length - 1, 1)
  message.writeInt32BE(code, 5)
  return message
}

test.each([[[]], [['backup']], [['restore']]])(
  'K63: an address in the place of an argument after %j is refused without its password',
  async (command) => {
    const result = await run(newFolder(), ...command, 'postgres://app:hunter2@db.example/app')
    expect(result).toEqual({ code: 2, output: expect.stringContaining('belongs after --keep') })
    expect(result.output).not.toContain('hunter2')
  },
)

test('a server with a folder does not load the driver for PostgreSQL', async () => {
  const probe = `${newFolder()}.cjs`
  writeFileSync(
    probe,
    `const { write } = process.stdout
    const loaded = (name) => Object.keys(require.cache).some((path) => path.split(/[\\\\/]/).includes(name))
    process.stdout.write = (text) => write.call(process.stdout, \`[\${['classic-level', 'pg'].filter(loaded)}] \${text}\`)`,
  )
  const output = await outputOfServer({ KEEP: newFolder(), NODE_OPTIONS: `--require ${probe}` })
  expect(output).toContain('[classic-level] Flotilla is at')
})

describe.runIf(hasPostgres)('An unusable database', () => {
  const asNewUser = async (keep: string, name: string): Promise<string> => {
    await query(keep, `CREATE USER ${name} PASSWORD '${PASSWORD}'; REVOKE CREATE ON SCHEMA public FROM PUBLIC`)
    return keep.replace('//postgres:', `//${name}:`)
  }
  const withSchema = async (keep: string): Promise<string> => (await start({}, { keep })).close().then(() => keep)

  test.each<[string, string, (keep: string) => string | Promise<string>]>([
    ['a wrong port', 'ECONNREFUSED', async (keep) => keep.replace(/127.0.0.1:\d+/, `localhost:${await freePort()}`)],
    ['a wrong name', 'database "other" does not exist', (keep) => keep.replace(/\w+$/, 'other')],
    ['a wrong password', 'password authentication failed for user "postgres"', (keep) => keep.replace('@', '0@')],
    ['a port parameter that is no number', 'its port is not', (keep) => `${keep}?port=abc`],
    ['an ssl parameter that the driver does not know', 'use sslmode', (keep) => `${keep}?ssl=false`],
    [
      'a user who may not create tables',
      'tables cannot be created: permission denied',
      (keep) => asNewUser(keep, 'ann'),
    ],
    [
      'a user who may only read',
      'lacks the privilege INSERT',
      async (keep) => {
        const address = await asNewUser(await withSchema(keep), 'ben')
        await query(keep, 'GRANT SELECT ON ALL TABLES IN SCHEMA public TO ben')
        return address
      },
    ],
    [
      'asynchronous commits',
      'synchronous_commit is off',
      (keep) => query(keep, `ALTER DATABASE ${keep.split('/').at(-1)} SET synchronous_commit = off`).then(() => keep),
    ],
  ])('K63: with %s, the server starts and names the cause, but not the password', async (_, cause, spoil) => {
    const output = await outputOfServer({ KEEP: await spoil(await DATABASE.create()) })
    expect(output).toMatch(new RegExp(`keeps no lists: postgres://[\\w.]+:\\d+/\\w+ cannot be used \\(.*${cause}`))
    expect(output).not.toMatch(/pa55|w0rd/)
  })

  test('K63: a login that fails for lack of a password leaves no connection open', async () => {
    const open = new Set<Socket>()
    // Asks for SCRAM and then waits, as PostgreSQL does for a minute.
    const asksForScram = createServer((socket) => {
      open.add(socket.on('close', () => open.delete(socket)).on('error', () => {}))
      socket.once('data', () => {
        socket.write(authentication(10, 'SCRAM-SHA-256\0\0'))
        socket.once('data', () => socket.write(authentication(11, 'r=nonce,s=c2FsdA==,i=4096')))
      })
    })
    await once(asksForScram.listen(0, '127.0.0.1'), 'listening')
    ended.push(() => void asksForScram.close())
    const keep = `postgres://app@127.0.0.1:${(asksForScram.address() as AddressInfo).port}/app`
    await expect(DATABASE.commands(keep).inventory()).rejects.toThrow('password')
    await expect.poll(() => open.size, { timeout: 5_000 }).toBe(0)
  })

  test('K63: a user who may only read and write the tables can keep a room', async () => {
    const keep = await withSchema(await DATABASE.create())
    const address = await asNewUser(keep, 'cy')
    await query(keep, 'GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA public TO cy')
    expect(await (await roomHolder(await start({}, { keep: address }))).log()).toBe('first move')
  })

  test('K63: the server and all commands refuse a newer schema, and leave it unchanged', async () => {
    const [postgres, keep] = [await sharedPostgres(), await DATABASE.create()]
    const server = await start({}, { keep })
    const { room } = await roomHolder(server)
    await server.close()
    const file = await backupOf(keep)
    await query(keep, "UPDATE flotilla_meta SET value = '2' WHERE key = 'schema'")
    const before = await postgres.dump(keep)
    const cause = 'its schema has version 2, and this program reads version 1'
    expect(await outputOfServer({ KEEP: keep })).toContain(cause)
    for (const args of [['lists'], ['delete', room], ['backup', file], ['restore', file]]) {
      const result = await run(keep, ...args)
      expect(result).toEqual(fails(cause))
      expect(result.output).not.toMatch(/pa55|w0rd/)
    }
    // pg_dump makes up a key for each dump.
    const contents = (dump: string): string => dump.replaceAll(/^\\(?:un)?restrict .*$/gm, '')
    expect(contents(await postgres.dump(keep))).toBe(contents(before))
  })

  test('`lists` creates no tables in an empty database', async () => {
    const keep = await DATABASE.create()
    expect(await run(keep, 'lists')).toEqual(fails('nothing was ever kept there'))
    expect(await query(keep, "SELECT FROM pg_tables WHERE tablename LIKE 'flotilla%'")).toEqual([])
  })
})

describe.runIf(hasPostgres)('Commands for a database', () => {
  test('K64: logs, Stops and unused rooms move from a folder to a database and back', async () => {
    const [folder, database, second] = [encryptedFolder(), await DATABASE.create(), newFolder()]
    const first = await start({}, { keep: folder })
    const [room, unused, stopped] = [await roomHolder(first), await roomHolder(first), await holder(first)]
    await unused.send(part('!', { isUnused: true }))
    await stopped.send({ type: 'release' })
    await stopped.stop()
    const { decidedAt } = stopped.status()
    await first.close()
    expect(await run(database, 'restore', await backupOf(folder))).toEqual(succeeds('Restored 1 list and 2 rooms'))
    expect(await run(second, 'restore', await backupOf(database))).toEqual(succeeds('Restored 1 list and 2 rooms'))
    for (const keep of [database, second]) {
      const server = await agingServer({ keep, keepMaxRooms: 2 })
      await server.pass(31)
      expect((await storeSocket(server, stopped.secret)).status()).toMatchObject({ decidedAt, store: { keeps: false } })
      await roomHolder(server)
      expect((await storeSocket(server, unused.secret)).status().store!.keeps).toBe(false)
      expect(await (await storeSocket(server, room.secret)).log()).toBe('first move')
      const tab = await new NodeBrowser(server.port).open(ENCRYPTED.secret)
      await tab.until(({ items }) => items.length >= ENCRYPTED.items.length)
      expect(tab.items).toEqual(ENCRYPTED.items)
      tab.close()
    }
  })

  test('K64: a backup of 0.6.0 with a readable list is refused, and restored without it with --partial', async () => {
    const released = foldersOf('0.6.0')
    const [keep, file] = [await DATABASE.create(), newFolder()]
    writeFileSync(file, Buffer.from(released.backup, 'base64'))
    expect(await run(keep, 'restore', file)).toEqual(fails('has 1 readable list, which a database cannot keep'))
    expect(await run(keep, 'lists')).toEqual(fails('nothing was ever kept there'))
    expect(await run(keep, 'restore', file, '--partial')).toEqual(succeeds('Left out: 1 readable list.'))
    const [database, folder] = await Promise.all(
      [keep, releasedFolder('keeper', '0.6.0')].map((at) => start({}, { keep: at, keepRoomsDays: Infinity })),
    )
    for (const { secret } of [released.game, released.keeper.lists[0]!]) {
      expect((await storeSocket(database!, secret)).status().store!.keeps).toBe(true)
    }
    const logAt = async (server: { port: number }) => (await storeSocket(server, released.game.secret)).log()
    expect(await logAt(database!)).toBe(await logAt(folder!))
  })

  test('K64: a restore fences the holders of a running server, and its backup of the previous contents undoes it', async () => {
    const keep = await DATABASE.create()
    const server = await start({}, { keep })
    const own = await roomHolder(server)
    const file = await backupOf(keep)
    const later = await holder(server)
    expect(await own.send(part('!'))).toEqual(OK)
    expect(await run(keep, 'restore', file)).toEqual(succeeds('The previous contents are in'))
    expect([await own.send({ type: 'barrier' }), await own.log()]).toEqual([refused('fenced'), 'first move'])
    await expect.poll(() => later.status().store!.keeps, SOON).toBe(false)
    const previous = readdirSync(dirname(file)).find((name) => name.includes('before-restore'))!
    expect(await run(keep, 'restore', join(dirname(file), previous))).toEqual(succeeds('1 list and 1 room'))
    await expect.poll(() => later.status().store!.keeps, SOON).toBe(true)
    expect(await own.log()).toBe('first move!')
    const metrics = async () => (await fetch(`http://localhost:${server.port}/metrics`)).text()
    await expect.poll(metrics, SOON).toMatch(/kept_lists 1\n[^]*kept_rooms_bytes 11\n/)
  })

  test('K53b: a sweep that overlaps a restore does not expire the restored rooms', async () => {
    const keep = await DATABASE.create()
    const before = await start({}, { keep })
    const { secret } = await roomHolder(before)
    await before.close()
    await query(keep, 'UPDATE flotilla_logs SET used_at = used_at - $1', 100 * DAY)
    await DATABASE.commands(keep).restore(await backupOf(keep), false)
    // What such a sweep writes back once the restore has committed.
    await query(
      keep,
      "INSERT INTO flotilla_meta VALUES ('expiry', $1)",
      Buffer.from(`${Date.now() - 200 * DAY} ${Date.now()}`),
    )
    expect(await (await storeSocket(await start({}, { keep }), secret)).log()).toBe('first move')
  })

  test('`lists` and `delete` work while a server runs, and show the address without its password', async () => {
    const keep = await DATABASE.create()
    const server = await start({}, { keep })
    const [room, list] = [await roomHolder(server), await holder(server)]
    await list.send({ type: 'release' })
    const { output } = await run(keep, 'lists')
    expect(output).toMatch(
      new RegExp(`${room.room} .* room .*\n${list.room} .* encrypted .*\n1 list and 1 room in postgres://127`),
    )
    expect(await run(keep, 'delete', `https://example.org/#${list.secret}`)).toEqual(succeeds('Deleted the list'))
    await expect.poll(() => list.status().store!.keeps, SOON).toBe(false)
    expect((await DATABASE.pages(keep)).join()).not.toContain(list.room)
    expect(await run(keep, 'repair')).toEqual(fails('that command is for folders'))
  })
})
