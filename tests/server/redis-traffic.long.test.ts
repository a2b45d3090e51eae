/** N14, G26: how much servers send through Redis while idle and after its restart. */
import { describe, expect, test } from 'vitest'
import { hasRedis, startRedis } from '../support/redis.ts'
import { ended, randomToken, start } from './fixture.ts'
import { ownRedis } from './redis-fixture.ts'

type Redis = Awaited<ReturnType<typeof ownRedis>>
interface Message {
  readonly is?: string
  readonly from?: string
}

const CHANNEL = 'flotilla-db0'
const SOON = { timeout: 15_000 }

/** Records the messages on the servers' channel. */
async function listen(redis: Redis) {
  const messages: Message[] = []
  const subscriber = redis.client().on('message', (_, text: string) => messages.push(JSON.parse(text) as Message))
  await subscriber.on('error', () => {}).subscribe(CHANNEL)
  const count = (kind: string): number => messages.filter(({ is }) => is === kind).length
  return {
    messages,
    count,
    stop: () => subscriber.disconnect(),
    async heartbeats(more: number): Promise<void> {
      const total = count('here') + more
      await expect.poll(() => count('here'), SOON).toBeGreaterThanOrEqual(total)
    },
  }
}

describe.runIf(hasRedis)('the traffic of servers that share a Redis', () => {
  test('N14: an idle server sends Redis nothing but its heartbeat', async () => {
    const redis = await ownRedis()
    await start({}, { redis: redis.url })
    const monitor = await redis.client().monitor()
    ended.push(() => monitor.disconnect())
    const commands: string[] = []
    monitor.on('monitor', (_, words: readonly string[]) => commands.push(words.join(' ')))
    const isHeartbeat = (command: string): boolean => command.includes('"is":"here"')
    await expect.poll(() => commands.filter(isHeartbeat).length, SOON).toBeGreaterThan(2)
    expect(commands.slice(commands.findIndex(isHeartbeat)).filter((command) => !isHeartbeat(command))).toEqual([])
  })

  test('G26: after a restart, Redis sends three servers with the same markers less than one copy of them', async () => {
    const redis = await ownRedis()
    const servers = await Promise.all([1, 2, 3].map(() => start({}, { redis: redis.url })))
    const markers = Array.from({ length: 2_000 }, (_, k) => ({
      marker: [randomToken(), randomToken(), randomToken()].join('.'),
      source: `source ${k}`,
      at: Date.now(),
    }))
    const seed = JSON.stringify({ is: 'markers', from: 'seed', markers })
    const [before, seeder] = [await listen(redis), redis.client()]
    await before.heartbeats(servers.length)
    await seeder.publish(CHANNEL, seed)
    await before.heartbeats(servers.length)
    before.stop()
    seeder.disconnect()
    await redis.stop()
    const again = await startRedis(redis.port)
    ended.push(() => again.stop())
    await (await listen(redis)).heartbeats(4 * servers.length)
    const [, bytes] = /total_net_output_bytes:(\d+)/.exec(await redis.client().info('stats'))!
    expect(Number(bytes)).toBeLessThan(seed.length)
  })

  test('N14: a server that misses a change asks only its source, which answers several such requests once', async () => {
    const redis = await ownRedis()
    await start({}, { redis: redis.url })
    const [channel, other] = [await listen(redis), redis.client()]
    const publish = (message: object) => other.publish(CHANNEL, JSON.stringify(message))
    await channel.heartbeats(1)
    const server = channel.messages.at(-1)?.from
    await publish({ is: 'here', from: 'a', changes: 1, keeps: false })
    await publish({ is: 'who', from: 'a', to: 'b' })
    await channel.heartbeats(2)
    expect(channel.messages).toContainEqual({ is: 'who', from: server, to: 'a' })
    expect(channel.count('everybody')).toBe(0)
    const ask = (from: string): string => JSON.stringify({ is: 'who', from, to: server })
    await other.multi().publish(CHANNEL, ask('a')).publish(CHANNEL, ask('b')).exec()
    await channel.heartbeats(2)
    expect(channel.count('everybody')).toBe(1)
  })
})
