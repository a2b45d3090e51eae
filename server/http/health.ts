/**
 * Monitoring endpoints: `/healthz` (liveness), `/readyz` (whether the server accepts new tabs) and `/metrics`
 * (Prometheus).
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import { metricsOf, type MetricSources, type Metrics } from './metrics.ts'
import { tabCount } from '../signaling/rooms.ts'
import { pathOf } from './static-site.ts'
import type { SocketServer } from '../signaling/socket-server.ts'

interface HealthOptions extends Pick<MetricSources, 'service' | 'problems' | 'failures'> {
  readonly socketServer: SocketServer
  readonly bridge: { readonly isCutOff: boolean } | null
}

export class Health {
  readonly #options: HealthOptions
  readonly #metrics: Metrics
  readonly #startedAt = Date.now()
  /** True while the server shuts down and its tabs move to another server. */
  isShuttingDown = false

  constructor(options: HealthOptions) {
    const { socketServer } = options
    this.#options = options
    this.#metrics = metricsOf({ ...options, rooms: socketServer.rooms, counts: () => socketServer.counts() })
  }

  /**
   * Serves the monitoring endpoints, and returns false for any other path. Problems affect the HTTP status only with
   * `?strict`: a restart fixes none of them, and a failing probe would take signaling away from every list. Readiness
   * also fails while Redis does not pass this server's messages, because its tabs would not meet those of the others.
   */
  handle(request: IncomingMessage, response: ServerResponse): boolean {
    const path = pathOf(request)
    if (path === '/metrics') void this.#serveMetrics(response)
    else if (path === '/healthz' || path === '/readyz') {
      const problems = this.#options.problems.current
      const ok = Object.keys(problems).length === 0
      const passes = ok || !/[?&]strict(?:[=&]|$)/.test(request.url ?? '')
      const ready = passes && !this.isShuttingDown && this.#options.bridge?.isCutOff !== true
      if (path === '/healthz') sendJson(response, { ok, problems, ...this.#state() }, passes ? 200 : 503)
      else sendJson(response, ok ? { ready } : { ready, problems }, ready ? 200 : 503)
    } else return false
    return true
  }

  #state(): object {
    const { socketServer } = this.#options
    const { rooms } = socketServer
    const seconds = Math.floor((Date.now() - this.#startedAt) / 1_000)
    const failures = Object.fromEntries([...this.#options.failures].filter(([, count]) => count > 0))
    return { rooms: rooms.size, tabs: tabCount(rooms), seconds, counts: socketServer.counts(), failures }
  }

  async #serveMetrics(response: ServerResponse): Promise<void> {
    const text = await this.#metrics.text()
    response.writeHead(200, { 'content-type': this.#metrics.contentType, 'cache-control': 'no-store' }).end(text)
  }
}

export function sendJson(response: ServerResponse, value: object, status = 200): void {
  response
    .writeHead(status, { 'content-type': 'application/json', 'cache-control': 'no-store' })
    .end(`${JSON.stringify(value)}\n`)
}
