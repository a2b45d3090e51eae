/** The `peek` event, with real sockets and storage. */
import { expect, test } from 'vitest'
import type { ServerLimits } from '../../server/signaling/limits.ts'
import { PART_BYTES, WINDOW_BYTES } from '../../shared/keeper/encrypted/protocol.ts'
import { randomToken, start } from './fixture.ts'
import { holder, OK, part, peekSocket, refused, roomHolder } from './store-socket.ts'
import type { TestStore } from './stores.ts'

const logPart = (generation: number, size: number, text: string) => ({
  ...OK,
  generation,
  size,
  bytes: Buffer.from(text),
})

export function peekTests(store: TestStore): void {
  const serve = async (limits: Partial<ServerLimits> = {}) => start(limits, { keep: await store.create() })

  test('O31b: a peek leaves a checkpoint that is arriving alone, and then names another generation', async () => {
    const server = await serve()
    const own = await roomHolder(server)
    const { peek } = await peekSocket(server, own.secret)
    expect(await peek({ offset: 6 })).toEqual(logPart(0, 10, 'move'))
    await own.send(part('new ', { isCheckpoint: true, more: true }))
    expect(await peek({ length: 10 })).toEqual(logPart(0, 4_100, 'first move'))
    expect(await own.send(part('log', { isCheckpoint: true }))).toEqual(OK)
    expect(await peek()).toEqual(logPart(1, 7, 'new log'))
  })

  test("O31a: a wrong token, a list's id and a deleted room all get the answer for a missing room", async () => {
    const server = await serve()
    const [room, list, deleted] = [await roomHolder(server), await holder(server), await roomHolder(server)]
    await deleted.send({ type: 'release' })
    await deleted.stop()
    for (const [{ secret }, fields] of [[room, { token: randomToken() }], [list], [deleted]] as const) {
      expect(await (await peekSocket(server, secret)).peek(fields)).toEqual(refused('not-here'))
    }
  })

  test("K15: a peek for a list gets an encrypted list's log with its token, and never a room's", async () => {
    const server = await serve()
    const [room, list] = [await roomHolder(server), await holder(server)]
    const { peek } = await peekSocket(server, list.secret)
    expect(await peek({ isList: true })).toMatchObject({ ok: true, generation: 0 })
    expect(await peek({ isList: true, token: randomToken() })).toEqual(refused('not-here'))
    expect(await (await peekSocket(server, room.secret)).peek({ isList: true })).toEqual(refused('not-here'))
  })

  test.each([{ offset: -1 }, { length: 0 }, { length: PART_BYTES + 1 }, { room: '../x' }, { token: 7 }])(
    'O31a: a peek with %j is malformed',
    async (fields) => {
      const { peek } = await peekSocket(await serve(), randomToken())
      expect(await peek(fields)).toEqual(refused('malformed'))
    },
  )

  test("O31a: peeks are delayed at the address's byte rate, and refused beyond a holder's window", async () => {
    const server = await serve({ storeBytes: { perSecond: WINDOW_BYTES / 2, burst: 0 } })
    const { peek } = await peekSocket(server, randomToken())
    const fitting = Math.floor(WINDOW_BYTES / PART_BYTES)
    const answers = await Promise.all(Array.from({ length: fitting + 1 }, () => peek({ length: PART_BYTES })))
    expect(answers).toEqual([...Array(fitting).fill(refused('not-here')), refused('too-fast')])
  })
}
