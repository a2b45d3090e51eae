/** `readRoom` against a real server, with members in Node. */
import { expect, onTestFinished, test } from 'vitest'
import { parseLink } from '../../library/room/link.ts'
import { openRoom, readRoom } from '../../library/room/open-in-node.ts'
import { readKeptRoom } from '../../library/room/read-room.ts'
import { serve, serveAttached, temporaryFolder } from './node-server.ts'

interface State {
  words: string[]
  dueAt?: number | null
}

const APP = {
  start: { words: [] } as State,
  commands: {
    say: (state: State, word: string) => state.words.push(word),
    arm: (state: State, ms: number, { now }: { now: number }) => void (state.dueAt = now + ms),
    ring: (state: State) => void Object.assign(state, { words: ['rung'], dueAt: null }),
  },
  timers: { ring: (state: State) => state.dueAt },
}
const MADE_UP = 'AAAAAAAAAAAAAAAAAAAAAA'

async function keptRoom(link: string, more = {}) {
  const room = await openRoom({ ...APP, ...more, link, keeper: 'server', me: { name: 'Ann' } })
  onTestFinished(() => room.leave())
  return room
}

test('O31: readRoom has each command as soon as it has resolved, also across checkpoints of the log', async () => {
  const room = await keptRoom(await serve({ keep: temporaryFolder() }))
  for (let k = 0; k < 40; k++) {
    await room.do.say(`${k}`.padEnd(5_000, '.'))
    expect(await readRoom({ ...APP, link: room.link })).toEqual(room.state)
  }
})

test('O31: a player sees nobody arrive while twenty reads run beside their commands', async () => {
  const room = await keptRoom(await serve({ keep: temporaryFolder() }))
  const seen = new Set<string>()
  room.subscribe(({ people, kept, waiting }) => seen.add(JSON.stringify([people.length, kept, waiting])))
  const reads: Promise<void>[] = []
  for (let k = 1; k <= 20; k++) {
    await room.do.say(`${k}`.padEnd(15_000, '.'))
    reads.push(readRoom({ ...APP, link: room.link }).then((state) => expect(state!.words[k - 1]).toMatch(`${k}.`)))
  }
  await Promise.all(reads)
  expect([...seen]).toEqual(['[1,true,null]'])
})

test('O31: readRoom runs no timer that is due, and freezes its result', async () => {
  const room = await keptRoom(await serve({ keep: temporaryFolder() }), { timers: {} })
  await room.do.arm(-1)
  await room.leave()
  const state = await readRoom({ ...APP, link: room.link })
  expect([state, Object.isFrozen(state!.words)]).toEqual([{ words: [], dueAt: expect.any(Number) }, true])
})

test('O31: readRoom upgrades a copy, so that the older app can still read the room', async () => {
  const room = await keptRoom(await serve({ keep: temporaryFolder() }))
  await room.do.say('old')
  const newer = { ...APP, link: room.link, version: 2 }
  const upgraded = await readRoom({ ...newer, upgrade: (state) => void state.words.push('upgraded') })
  expect([upgraded, await readRoom({ ...APP, link: room.link })]).toEqual([
    { words: ['old', 'upgraded'] },
    { words: ['old'] },
  ])
  const upgrade = () => {
    throw new Error('no way')
  }
  await expect(readRoom({ ...newer, upgrade })).rejects.toMatchObject({
    code: 'upgrade',
    message: expect.stringContaining('no way'),
  })
})

test('O31: readRoom rejects a room that a newer version of the app has created or upgraded', async () => {
  const link = await serve({ keep: temporaryFolder() })
  const [created, old] = [await keptRoom(link, { version: 2 }), await keptRoom(link)]
  await old.leave()
  await (await keptRoom(old.link, { version: 2 })).do.say('new')
  for (const { link } of [created, old]) {
    await expect(readRoom({ ...APP, link })).rejects.toMatchObject({ code: 'newer' })
  }
})

test('O31: readRoom resolves to null for a made-up link, an ordinary room and a server without a folder', async () => {
  const link = await serve({ keep: temporaryFolder() })
  const ordinary = await openRoom({ ...APP, link })
  onTestFinished(() => ordinary.leave())
  const links = [`${link}#${MADE_UP}`, ordinary.link, `${await serve({})}#${MADE_UP}`]
  expect(await Promise.all(links.map((link) => readRoom({ ...APP, link })))).toEqual([null, null, null])
})

test('O31: readRoom reads through an attached server, and rejects once that server is closed', async () => {
  const { link, signaling } = await serveAttached({ keep: temporaryFolder() })
  const room = await keptRoom(link)
  await room.do.say('one')
  await room.leave()
  expect(await readRoom({ ...APP, link: room.link, server: signaling })).toEqual({ words: ['one'] })
  await signaling.close()
  await expect(readRoom({ ...APP, link: room.link })).rejects.toMatchObject({ code: 'unreachable' })
})

test('O31: readRoom rejects while another server has the folder, because that is no missing room', async () => {
  const keep = temporaryFolder()
  const { secret } = await keptRoom(await serve({ keep }))
  await expect(readRoom({ ...APP, link: `${await serve({ keep })}#${secret}` })).rejects.toMatchObject({
    code: 'unavailable',
  })
})

test('O31: readRoom starts again if a checkpoint replaces the log between two parts', async () => {
  const { link, signaling } = await serveAttached({ keep: temporaryFolder() })
  const room = await keptRoom(link)
  await room.do.say('first'.padEnd(15_000, '.'))
  const generations = new Set<number>()
  const peek: NonNullable<typeof signaling.peek> = async (request) => {
    for (;;) {
      const part = await signaling.peek!(request)
      if (part.ok) generations.add(part.generation)
      if (request.offset === 0 || generations.size > 1) return part
      await room.do.say('more'.padEnd(15_000, '.'))
    }
  }
  expect(await readKeptRoom(peek, room.secret, APP as never)).toEqual(room.state)
})

test('O31: the server gives a log only to a reader that has its token', async () => {
  const { link, signaling } = await serveAttached({ keep: temporaryFolder() })
  const { secret } = await keptRoom(link)
  const peek = (request: Parameters<NonNullable<typeof signaling.peek>>[0]) =>
    signaling.peek!({ ...request, token: MADE_UP })
  expect(await readKeptRoom(peek, secret, APP as never)).toBeNull()
})

test('O31: readRoom names a link without a secret, and a server that does not know the request', async () => {
  await expect(readRoom({ ...APP, link: 'http://localhost/' })).rejects.toMatchObject({ code: 'link' })
  const older = async () => ({ ok: false, refusal: 'unknown-event' })
  await expect(readKeptRoom(older, MADE_UP, APP as never)).rejects.toMatchObject({ code: 'old-server' })
})

test.each([
  ['a URL', new URL(`http://localhost/#${MADE_UP}`)],
  ['a number', 42],
  ['an object', {}],
])('O31: readRoom and openRoom name the option if `link` is %s instead of a text', async (_, link) => {
  const error = { code: 'link', message: expect.stringContaining('`link` must be a text') }
  await expect(readRoom({ ...APP, link: link as never })).rejects.toMatchObject(error)
  await expect(openRoom({ ...APP, link: link as never })).rejects.toMatchObject(error)
  // A page reads the option with this function.
  expect(() => parseLink(link as never)).toThrow('`link` must be a text')
})

test('O21: readRoom and openRoom ignore the spaces and line breaks around a pasted link', async () => {
  const room = await keptRoom(await serve({ keep: temporaryFolder() }))
  await room.do.say('hello')
  const link = ` ${room.link}\r\n`
  expect([await readRoom({ ...APP, link }), (await keptRoom(link)).link]).toEqual([{ words: ['hello'] }, room.link])
  // A field with only spaces must not create a room.
  expect([parseLink(`${room.secret} `)?.secret, parseLink(' ')]).toEqual([room.secret, null])
})
