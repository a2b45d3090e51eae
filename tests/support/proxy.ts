/** Small HTTP servers that stand in for a reverse proxy, or for another program on the server's port. */
import { createServer, request, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'

/** Starts an HTTP server on localhost. Port 0 picks a free port. */
export async function listen(
  answer: RequestListener,
  port = 0,
): Promise<{ readonly port: number; readonly close: () => Promise<void> }> {
  const http = createServer(answer)
  await new Promise<void>((resolve) => http.listen(port, 'localhost', resolve))
  const close = (): Promise<void> =>
    new Promise((resolve) => {
      http.close(() => resolve())
      http.closeAllConnections()
    })
  // `address()` returns a string only for a pipe.
  return { port: (http.address() as AddressInfo).port, close }
}

/**
 * Forwards requests to a local server, stripping the prefix `folder` from their paths. Adds `headers` to the responses.
 */
export function proxyOf(port: number, folder = '', headers: Record<string, string> = {}): RequestListener {
  return (incoming, response) => {
    const path = `/${incoming.url!.slice(folder.length).replace(/^\//, '')}`
    const upstream = request(
      { host: 'localhost', port, method: incoming.method, path, headers: incoming.headers },
      (upstreamResponse) => {
        response.writeHead(upstreamResponse.statusCode!, { ...upstreamResponse.headers, ...headers })
        upstreamResponse.pipe(response)
      },
    )
    incoming.pipe(upstream.on('error', () => response.destroy()))
  }
}
