/** The databases of releases open without loss. tests/support/released-database.ts describes their contents. */
import { once } from 'node:events'
import { describe, expect, onTestFinished, test } from 'vitest'
import { openRoom } from '../../library/room/open-in-node.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { NodeBrowser, type NodeTab } from '../support/node-tab.ts'
import { hasPostgres } from '../support/postgres.ts'
import { pairedSince, releasesSince } from '../support/release-cases.ts'
import { loadReleasedDatabase } from '../support/released-database.ts'
import { unpackReleasedPrograms } from '../support/released-programs.ts'
import type { Version } from '../support/releases.ts'
import { emptyPage, spawnServer } from '../support/site.ts'
import { OK, part, refused, roomHolder, storeSocket } from './store-socket.ts'
import { DATABASE } from './stores.ts'

/** The releases whose own server runs too. */
const PAIRED = pairedSince('1.0.0')

/** Starts the server of a release or the current one. */
async function serve(build: Version | 'this build', keep: string) {
  const programs = build === 'this build' ? undefined : unpackReleasedPrograms(build)
  const settings = { KEEP: keep, KEEP_ROOMS_DAYS: 'forever' }
  const { child, port } = await spawnServer(emptyPage(), 0, 'localhost', [], settings, programs && [programs.server])
  const stop = async (signal: NodeJS.Signals): Promise<void> => {
    if (child.kill(signal)) await once(child, 'exit')
  }
  onTestFinished(async () => {
    await stop('SIGKILL')
    programs?.remove()
  })
  return { port, stop }
}

async function openList(port: number, secret: string): Promise<NodeTab> {
  const tab = await new NodeBrowser(port).open(secret, 'encrypted')
  onTestFinished(() => tab.close())
  return tab
}

describe.runIf(hasPostgres).each(releasesSince('0.7.0'))('A database of %s', (release) => {
  test.each(['this build', ...PAIRED.filter((one) => one === release)] as const)(
    'K60: a server of %s continues its lists and rooms, and knows its Stop and its replaced link',
    async (build) => {
      const keep = await DATABASE.create()
      const { list, successor, room, unused, stopped, replaced } = await loadReleasedDatabase(keep, release)
      const { port } = await serve(build, keep)

      const { lists } = await DATABASE.commands(keep).inventory()
      const ids = [list, successor, room, unused].map(({ secret }) => keysOf(secret).room)
      expect(lists.map(({ id }) => id).toSorted()).toEqual(ids.toSorted())

      for (const [{ secret }, items] of [
        [list, ['Eggs 🥚', 'Tent']],
        [successor, ['Flour', 'Marzipan']],
      ] as const) {
        const tab = await openList(port, secret)
        await expect.poll(() => tab.items).toEqual(items)
        expect(await tab.add('New')).toMatchObject({ ok: true })
        expect(tab.keepStatus.store).toMatchObject({ keeps: true })
      }

      for (const [{ secret }, moves] of [
        [room, ['e4', 'e5', 'Nf3']],
        [unused, []],
      ] as const) {
        const opened = await openRoom({
          keeper: 'server',
          start: { moves: [] as string[] },
          commands: { move: (state, name: string) => state.moves.push(name) },
          link: `http://localhost:${port}/#${secret}`,
        })
        onTestFinished(() => opened.leave())
        expect(opened.state.moves).toEqual(moves)
        expect([await opened.do.move('new'), opened.kept]).toEqual([moves.length + 1, true])
      }

      const latecomer = await openList(port, stopped.secret)
      await expect
        .poll(() => latecomer.keepStatus)
        .toMatchObject({ decidedAt: stopped.decidedAt, store: { keeps: false } })
      // A `NodeTab` ignores the final Stop, so only the stored marker can tell it.
      const newcomer = await openList(port, replaced.secret)
      await expect.poll(() => newcomer.client.link.isReplaced).toBe(true)
      expect([await newcomer.keep(true), newcomer.items]).toEqual(['not-stored', []])

      expect(await (await fetch(`http://localhost:${port}/healthz`)).json()).toHaveProperty('problems', {})
    },
  )
})

test
  .runIf(hasPostgres)
  .each(
    PAIRED.flatMap((release) => [[release, 'this build', release] as const, ['this build', release, release] as const]),
  )(
  'K60, K61: a server of %s and a later started one of %s fence each other on one database, and %s runs on it afterwards',
  async (firstBuild, secondBuild, release) => {
    const keep = await DATABASE.create()
    const first = await serve(firstBuild, keep)
    const holders = await Promise.all([1, 2, 3, 4].map(() => roomHolder(first)))
    const second = await serve(secondBuild, keep)
    const appendAll = (sockets: typeof holders, text: string) => Promise.all(sockets.map((own) => own.send(part(text))))
    expect(await appendAll(holders, ' a')).toEqual([OK, OK, OK, OK])

    const moved = await Promise.all(holders.slice(0, 2).map(({ secret }) => storeSocket(second, secret)))
    for (const own of moved) {
      expect(await own.acquire({ preempts: true })).toMatchObject({ bytes: Buffer.from('first move a') })
    }
    expect(await appendAll(holders, ' b')).toEqual([refused('fenced'), refused('fenced'), OK, OK])
    expect(await appendAll(moved, ' c')).toEqual([OK, OK])
    await holders[3]!.send({ type: 'release' })
    expect(await (await storeSocket(second, holders[3]!.secret)).stop()).toEqual(OK)
    await expect.poll(() => holders[3]!.status().store!.keeps).toBe(false)

    await Promise.all([first.stop('SIGTERM'), second.stop('SIGTERM')])
    const last = await serve(release, keep)
    const logs = await Promise.all(
      holders.slice(0, 3).map(async ({ secret }) => (await storeSocket(last, secret)).log()),
    )
    expect(logs).toEqual(['first move a c', 'first move a c', 'first move a b'])
    expect(await (await roomHolder(last)).log()).toBe('first move')
  },
)
