/** Another site's page, which shows a given address in a frame. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'

export interface Dashboard {
  readonly origin: string
  /** The address of a page that frames `link`. */
  framing(link: string): string
  close(): void
}

/** `host` must lead to 127.0.0.1. The default is another site than `localhost`. */
export async function serveDashboard(host = '127.0.0.1'): Promise<Dashboard> {
  const links: string[] = []
  const server = createServer((request, response) => {
    const link = links[Number(request.url!.slice(1))]
    if (link === undefined) return void response.writeHead(204).end()
    response.setHeader('content-type', 'text/html').end(`<iframe width="700" height="560" src="${link}"></iframe>`)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const origin = `http://${host}:${(server.address() as AddressInfo).port}`
  return {
    origin,
    framing: (link) => `${origin}/${links.push(link) - 1}`,
    close() {
      server.closeAllConnections()
      server.close()
    },
  }
}
