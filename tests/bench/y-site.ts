/** Serves the Yjs page, and runs the servers of y-webrtc and y-websocket as separate programs. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { build } from 'vite'
import { freePort } from '../support/free-port.ts'

const ROOT = join(import.meta.dirname, '../..')
const HTML = '<!doctype html><html lang="en"><title>Yjs</title><body><script type="module" src="/page.js"></script>'

export interface YSite {
  /** The address of a new document. */
  fresh(): string
  close(): Promise<void>
}

export async function startYSite(): Promise<YSite> {
  const script = await bundle('y-page/page.ts')
  const http = createServer((request, response) => {
    const isScript = request.url === '/page.js'
    response
      .writeHead(200, { 'content-type': isScript ? 'text/javascript' : 'text/html' })
      .end(isScript ? script : HTML)
  })
  const port = await listen(http)
  const signaling = await startYSignaling()
  let documents = 0
  return {
    fresh: () => `http://localhost:${port}/#document-${++documents},${signaling.url}`,
    async close() {
      await signaling.close()
      http.closeAllConnections()
      http.close()
    },
  }
}

interface YServer {
  readonly port: number
  readonly url: string
  close(): Promise<void>
}

export function startYSignaling(): Promise<YServer> {
  return startYServer('y-webrtc/bin/server.js', {})
}

/** `folder` is for the server's LevelDB. */
export function startYWebsocket(folder: string): Promise<YServer> {
  return startYServer('y-websocket/bin/server.cjs', { HOST: '127.0.0.1', YPERSISTENCE: folder })
}

async function startYServer(script: string, settings: Readonly<Record<string, string>>): Promise<YServer> {
  const port = await freePort()
  const server = spawn(process.execPath, [join(ROOT, 'node_modules', script)], {
    env: { ...process.env, ...settings, PORT: String(port) },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const ended = once(server, 'exit')
  await once(server.stdout, 'data')
  return {
    port,
    url: `ws://127.0.0.1:${port}`,
    async close() {
      server.kill('SIGKILL')
      await ended
    },
  }
}

/** Bundles a page script of this folder into one file. */
export async function bundle(script: string): Promise<string> {
  const built = await build({
    root: ROOT,
    configFile: false,
    logLevel: 'error',
    build: { write: false, target: 'es2023', rollupOptions: { input: join(import.meta.dirname, script) } },
  })
  const [output] = [built].flat()
  const chunk =
    output !== undefined && 'output' in output ? output.output.find(({ type }) => type === 'chunk') : undefined
  if (chunk?.type !== 'chunk') throw new Error('nothing was built')
  return chunk.code
}

export async function listen(http: Server): Promise<number> {
  http.listen(0)
  await once(http, 'listening')
  return (http.address() as AddressInfo).port
}
