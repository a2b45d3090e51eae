/**
 * How long a move takes while one server carries many kept rooms in play. Moves are timed in the rooms whose members run
 * the room library in Node. The others are replayed.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import http from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { openRoom } from '../../library/room/open-in-node.ts'
import { hasPostgres, TestPostgres } from '../support/postgres.ts'
import { spawnStoreServer, type StoreServer } from '../support/store-client.ts'
import { prefixed, round, spread, type Figures } from './figures.ts'
import type { Options } from './options.ts'
import { HEARTBEAT_MS, ReplayedRoom } from './replayed-room.ts'
import { processorOf } from './server-cost.ts'

const MOVE_EVERY_MS = 2_000
const OPENING_AT_ONCE = 10
const OPEN_WITHIN_MS = 15_000
const WARM_UP_MS = 4_000
const PLAY_MS = 20_000
const ANSWER_WITHIN_MS = 3_000
/** NaN appears in the tables as "not measured". */
const SKIPPED = { move_ms_p50: Number.NaN, move_ms_p99: Number.NaN }

const APP = {
  start: { moves: 0 },
  commands: { move: (state: { moves: number }): number => ++state.moves },
}

interface Player {
  readonly do: { move(): Promise<unknown> }
  leave(): Promise<unknown>
}

interface Move {
  readonly madeAt: number
  agreedAt?: number
}

type Rooms = Pick<Options, 'playRooms' | 'playRealRooms'>

export async function play(rooms: Rooms): Promise<Figures> {
  giveEachSocketAnAddress()
  const parent = mkdtempSync(join(tmpdir(), 'play-'))
  const inFolder = await playOn(join(parent, 'lists'), rooms).finally(() => rmSync(parent, { recursive: true }))
  return { ...prefixed('play_folder_', inFolder), ...prefixed('play_postgres_', await playInDatabase(rooms)) }
}

async function playInDatabase(rooms: Rooms): Promise<Figures> {
  if (!hasPostgres) return SKIPPED
  const postgres = await TestPostgres.start()
  return postgres
    .newDatabase()
    .then((address) => playOn(address, rooms))
    .finally(() => postgres.close())
}

/** The server limits the new rooms of an address, and `openRoom` has no option for headers. */
function giveEachSocketAnAddress(): void {
  const { request } = http
  let sockets = 0
  http.request = ((options: http.RequestOptions, onResponse?: () => void) => {
    const nth = ++sockets
    const headers = {
      ...(options.headers as http.OutgoingHttpHeaders),
      'x-forwarded-for': `10.${nth >> 16}.${(nth >> 8) & 255}.${nth & 255}`,
    }
    return request({ ...options, headers }, onResponse)
  }) as typeof request // The sockets' libraries always pass options.
}

/** `keep` is the setting KEEP. */
async function playOn(keep: string, { playRooms, playRealRooms }: Rooms): Promise<Figures> {
  const server = await spawnStoreServer(keep)
  const players: Player[] = []
  const replayed: ReplayedRoom[] = []
  try {
    while (replayed.length < playRooms - playRealRooms) replayed.push(await ReplayedRoom.open(server.port))
    const real = await openRooms(`http://127.0.0.1:${server.port}/`, Math.min(playRealRooms, playRooms), players)
    return await measure(server, real, replayed)
  } finally {
    for (const room of replayed) room.close()
    await Promise.race([Promise.all(players.map((player) => player.leave())), sleep(ANSWER_WITHIN_MS)])
    await server.kill()
  }
}

/** Opens as many as it can in time, so that an overloaded run ends too. Adds every member to `players`. */
async function openRooms(link: string, count: number, players: Player[]): Promise<readonly (readonly Player[])[]> {
  const rooms: (readonly Player[])[] = []
  const deadline = performance.now() + OPEN_WITHIN_MS
  let started = 0
  const openInTurn = async (): Promise<void> => {
    while (started++ < count && performance.now() < deadline) {
      const first = await openRoom({ ...APP, link, keeper: 'server' })
      players.push(first)
      if (first.whyNotKept !== null) throw new Error(`the server does not keep a room: ${first.whyNotKept}`)
      const second = await openRoom({ ...APP, link: first.link, keeper: 'server' })
      players.push(second)
      rooms.push([first, second])
    }
  }
  await Promise.all(Array.from({ length: OPENING_AT_ONCE }, openInTurn))
  return rooms
}

/** Calls `act` at this interval until `end`, first after the share `phase` of it. It skips the calls that it misses. */
async function repeat(interval: number, phase: number, end: number, act: () => Promise<void>): Promise<void> {
  for (let at = performance.now() + phase * interval; at < end; at = Math.max(at + interval, performance.now())) {
    await sleep(Math.max(at - performance.now(), 0))
    void act()
  }
}

async function measure(
  { child }: StoreServer,
  rooms: readonly (readonly Player[])[],
  replayed: readonly ReplayedRoom[],
): Promise<Figures> {
  const moves: Move[] = []
  const answers: Promise<unknown>[] = []
  const from = performance.now() + WARM_UP_MS
  // Moves keep their schedule however late the answers are, and count from when they were due.
  const playing = rooms.map(async (players, k) => {
    const firstAt = from - WARM_UP_MS + (k / rooms.length) * MOVE_EVERY_MS
    for (let turn = 0, madeAt = firstAt; madeAt < from + PLAY_MS; turn++, madeAt += MOVE_EVERY_MS) {
      await sleep(Math.max(madeAt - performance.now(), 0))
      const move: Move = { madeAt }
      if (madeAt >= from) moves.push(move)
      const answer = players[(turn + k) % players.length]!.do.move()
      // A move that is rejected counts as unanswered.
      answers.push(answer.then(() => (move.agreedAt = performance.now())).catch(() => {}))
    }
  })
  const replaying = replayed.flatMap((room, k) => [
    repeat(HEARTBEAT_MS, Math.random(), from + PLAY_MS, () => room.heartbeat()),
    repeat(MOVE_EVERY_MS, k / replayed.length, from + PLAY_MS, () => room.move()),
  ])
  await sleep(WARM_UP_MS)
  const [startedAt, serverBefore, usage] = [performance.now(), processorOf(child), process.cpuUsage()]
  await Promise.all([...playing, ...replaying])
  const [seconds, { user, system }] = [(performance.now() - startedAt) / 1_000, process.cpuUsage(usage)]
  const serverSeconds = processorOf(child) - serverBefore
  await Promise.race([Promise.all(answers), sleep(ANSWER_WITHIN_MS)])
  const times = moves.map(({ madeAt, agreedAt = performance.now() }) => agreedAt - madeAt)
  return {
    rooms: rooms.length + replayed.length,
    ...spread('move_ms', times),
    unanswered: moves.filter(({ agreedAt }) => agreedAt === undefined).length,
    failures: replayed.reduce((sum, { failures }) => sum + failures, 0),
    server_cores: round(serverSeconds / seconds),
    client_cores: round((user + system) / 1e6 / seconds),
  }
}
