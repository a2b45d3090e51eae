/** A server for which days pass. Only the wall clock moves, and the server sweeps because it restarts. */
import { onTestFinished } from 'vitest'
import { DAY } from '../../server/keeper/limits.ts'
import type { ServerOptions } from '../../server/server.ts'
import { start } from './fixture.ts'

/** After a longer gap between two sweeps, the server distrusts its clock, and nothing would ever expire (K53b). */
const STEP_DAYS = 6

const realNow = Date.now.bind(Date)
/** All servers of a test share the clock. */
let offset = 0

/** A restart uses `options` as they are then. */
export async function agingServer(options: Partial<ServerOptions> & { readonly keep: string }) {
  Date.now = () => realNow() + offset
  onTestFinished(() => {
    Date.now = realNow
    offset = 0
  })
  let server = await start({}, options)
  /** `meanwhile` runs while the server is down. */
  const restart = async (meanwhile: () => unknown = () => {}): Promise<void> => {
    await server.close()
    await meanwhile()
    server = await start({}, options)
  }
  return {
    get port() {
      return server.port
    },
    keep: options.keep,
    restart,
    close: () => server.close(),
    async pass(days: number): Promise<void> {
      // A folder has no sweep before its first Keep.
      await restart()
      for (let left = days; left > 0; left -= STEP_DAYS) {
        await restart(() => (offset += Math.round(Math.min(left, STEP_DAYS) * DAY)))
      }
      // Only the next sweep trusts the whole of a step.
      await restart()
    },
  }
}
