/** The signaling server's cost for each tab, compared with y-webrtc's server, at 400 and 4,000 tabs. */
import { spawn } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { io } from 'socket.io-client'
import { WebSocket } from 'ws'
import { freePort } from '../support/free-port.ts'
import { emptyPage, spawnServer } from '../support/site.ts'
import { round } from './figures.ts'
import type { Figures } from './figures.ts'
import { memoryOf, processorOf } from './server-cost.ts'

const TABS = [400, 4_000]
const IN_ROOM = 4
const AT_ONCE = 40
const IDLE_MS = 5_000

/** Connects one tab. Returns a function that disconnects it. */
type Join = (nth: number, room: string) => Promise<() => void>

export async function signaling(): Promise<Figures> {
  let all: Figures = {}
  for (const count of TABS) {
    const { child: ours, port } = await spawnServer(emptyPage(), 0, 'localhost', [], {
      TRUST_PROXY: '1',
      STUN_PORT: 'off',
    })
    const mine = await costOf(ours, count, (nth, room) => joinOurs(port, nth, room))
    const theirPort = await freePort()
    const child = spawn(process.execPath, ['node_modules/y-webrtc/bin/server.js'], {
      env: { ...process.env, PORT: String(theirPort) },
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    await once(child.stdout, 'data')
    const theirs = await costOf(child, count, (_, room) => joinTheirs(theirPort, room))
    all = { ...all, ...named(`signaling_${count}`, mine), ...named(`y_signaling_${count}`, theirs) }
  }
  return all
}

const named = (name: string, cost: Figures): Figures =>
  Object.fromEntries(Object.entries(cost).map(([what, value]) => [`${name}_${what}`, value]))

async function costOf(server: ChildProcess, count: number, join: Join): Promise<Figures> {
  const [memory, processor] = [memoryOf(server), processorOf(server)]
  const ends: (() => void)[] = []
  for (let nth = 0; nth < count; nth += AT_ONCE) {
    const some = Array.from({ length: AT_ONCE }, (_, k) => join(nth + k, `room${Math.floor((nth + k) / IN_ROOM)}`))
    ends.push(...(await Promise.all(some)))
  }
  const joined = processorOf(server)
  const more = memoryOf(server) - memory
  await new Promise((resolve) => setTimeout(resolve, IDLE_MS))
  const idle = (processorOf(server) - joined) / (IDLE_MS / 1_000)
  for (const end of ends) end()
  server.kill()
  await once(server, 'exit')
  return {
    joins_per_core_s: Math.round(count / (joined - processor)),
    kb_a_tab: round((more * 1_024) / count, 1),
    idle_cores: round(idle, 3),
  }
}

async function joinOurs(port: number, nth: number, room: string): Promise<() => void> {
  // Each comes from an address of its own, as behind a proxy.
  const extraHeaders = { 'X-Forwarded-For': `10.${nth >> 16}.${(nth >> 8) & 255}.${nth & 255}` }
  const socket = io(`http://localhost:${port}`, { transports: ['websocket'], extraHeaders, forceNew: true })
  const answer = (await socket.emitWithAck('join', {
    room: room.padEnd(22, '-'),
    tab: `tab${nth}`,
    token: 't'.repeat(22),
  })) as {
    ok: boolean
  }
  if (!answer.ok) throw new Error(`refused: ${JSON.stringify(answer)}`)
  return () => socket.disconnect()
}

/** Subscribes to the room and announces the tab. */
async function joinTheirs(port: number, room: string): Promise<() => void> {
  const socket = new WebSocket(`ws://localhost:${port}`)
  await once(socket, 'open')
  socket.send(JSON.stringify({ type: 'subscribe', topics: [room] }))
  socket.send(JSON.stringify({ type: 'publish', topic: room, data: { type: 'announce' } }))
  await once(socket, 'message')
  return () => socket.close()
}
