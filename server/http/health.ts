/** What programs ask that watch the server: `/healthz` whether it runs, `/readyz` whether it takes new tabs, `/metrics` for Prometheus. */
import type { IncomingMessage, ServerResponse } from 'node:http'
import { metricsOf, type MetricSources, type Metrics } from './metrics.ts'
import { tabCount } from '../signaling/rooms.ts'
import { pathOf } from './static-site.ts'
import type { SocketServer } from '../signaling/socket-server.ts'

interface HealthOptions extends Pick<MetricSources, 'service' | 'problems' | 'failures'> {
  readonly switchboard: SocketServer
}

export class Health {
  readonly #options: HealthOptions
  readonly #metrics: Metrics
  readonly #startedAt = Date.now()
  /** The server is ending, and its tabs go to another one. */
  isEnding = false

  constructor(options: HealthOptions) {
    const { switchboard } = options
    this.#options = options
    this.#metrics = metricsOf({ ...options, rooms: switchboard.rooms, counts: () => switchboard.counts() })
  }

  /**
   * Returns false for any other path. A problem changes the status only with `?strict`: a restart cures none of them, and a probe that
   * fails would take signaling away from every list.
   */
  answer(request: IncomingMessage, response: ServerResponse): boolean {
    const path = pathOf(request)
    if (path === '/metrics') void this.#tellMetrics(response)
    else if (path === '/healthz' || path === '/readyz') {
      const problems = this.#options.problems.current
      const ok = Object.keys(problems).length === 0
      const passes = ok || !/[?&]strict(?:[=&]|$)/.test(request.url ?? '')
      const ready = passes && !this.isEnding
      if (path === '/healthz') answerJson(response, { ok, problems, ...this.#state() }, passes ? 200 : 503)
      else answerJson(response, ok ? { ready } : { ready, problems }, ready ? 200 : 503)
    } else return false
    return true
  }

  #state(): object {
    const { switchboard } = this.#options
    const { rooms } = switchboard
    const seconds = Math.floor((Date.now() - this.#startedAt) / 1_000)
    const failures = Object.fromEntries([...this.#options.failures].filter(([, count]) => count > 0))
    return { rooms: rooms.size, tabs: tabCount(rooms), seconds, counts: switchboard.counts(), failures }
  }

  async #tellMetrics(response: ServerResponse): Promise<void> {
    const text = await this.#metrics.text()
    response.writeHead(200, { 'content-type': this.#metrics.contentType, 'cache-control': 'no-store' }).end(text)
  }
}

export function answerJson(response: ServerResponse, value: object, status = 200): void {
  response.writeHead(status, { 'content-type': 'application/json', 'cache-control': 'no-store' }).end(`${JSON.stringify(value)}\n`)
}
