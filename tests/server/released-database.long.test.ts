/** The databases of releases open without loss. tests/support/released-database.ts describes their contents. */
import { once } from 'node:events'
import { describe, expect, onTestFinished, test } from 'vitest'
import { openRoom } from '../../library/room/open-in-node.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { NodeBrowser, type NodeTab } from '../support/node-tab.ts'
import { hasPostgres } from '../support/postgres.ts'
import { loadReleasedDatabase } from '../support/released-database.ts'
import { unpackReleasedPrograms } from '../support/released-programs.ts'
import { emptyPage, spawnServer } from '../support/site.ts'
import { DATABASE } from './stores.ts'

/** Starts the server of a release or the current one, and returns its port. */
async function serve(build: '94e200c8' | 'this build', keep: string): Promise<number> {
  const programs = build === 'this build' ? undefined : unpackReleasedPrograms(build)
  const settings = { KEEP: keep, KEEP_ROOMS_DAYS: 'forever' }
  const { child, port } = await spawnServer(emptyPage(), 0, 'localhost', [], settings, programs && [programs.server])
  onTestFinished(async () => {
    if (child.kill('SIGKILL')) await once(child, 'exit')
    programs?.remove()
  })
  return port
}

async function openList(port: number, secret: string): Promise<NodeTab> {
  const tab = await new NodeBrowser(port).open(secret, 'encrypted')
  onTestFinished(() => tab.close())
  return tab
}

describe.runIf(hasPostgres)('A database of 94e200c8', () => {
  test.each(['this build', '94e200c8'] as const)(
    'K60: a server of %s continues its lists and rooms, and knows its Stop and its replaced link',
    async (build) => {
      const keep = await DATABASE.create()
      const { list, successor, room, unused, stopped, replaced } = await loadReleasedDatabase(keep, '94e200c8')
      const port = await serve(build, keep)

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
