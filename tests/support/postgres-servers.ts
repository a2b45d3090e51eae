/** Server processes that share a database and a Redis, behind one balancer for each browser. */
import { onTestFinished } from 'vitest'
import { balance } from './balancer.ts'
import { TestPostgres } from './postgres.ts'
import { startRedis } from './redis.ts'
import { serveSiteProcess, type SiteProcess } from './site.ts'

/** Everything ends with the test. */
export async function startDeployment() {
  const [postgres, redis] = await Promise.all([TestPostgres.start(), startRedis()])
  onTestFinished(async () => {
    await Promise.all([postgres.close(), redis.stop()])
  })
  const database = await postgres.newDatabase()
  async function startServer(keep = database): Promise<SiteProcess> {
    const server = await serveSiteProcess(
      { KEEP: keep, REDIS_URL: redis.url },
      { host: '127.0.0.1', port: 0, within: [] },
    )
    onTestFinished(() => server.close())
    return server
  }
  return { postgres, database, startServer }
}

/** An address that leads to the first of these servers that is running. */
export async function addressOf(...servers: readonly SiteProcess[]): Promise<string> {
  const ports = servers.map(({ url }) => Number(new URL(url).port))
  const balancer = await balance(ports, { isOrdered: true })
  onTestFinished(() => balancer.close())
  return `http://localhost:${balancer.port}/`
}
