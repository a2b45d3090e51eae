/** Serves the Yjs page, and runs y-webrtc's own signaling server as a separate program. */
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
    response.writeHead(200, { 'content-type': isScript ? 'text/javascript' : 'text/html' }).end(isScript ? script : HTML)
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

export async function startYSignaling(): Promise<{ readonly url: string; close(): Promise<void> }> {
  const port = await freePort()
  const signaling = spawn(process.execPath, [join(ROOT, 'node_modules/y-webrtc/bin/server.js')], {
    env: { ...process.env, PORT: String(port) },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const ended = once(signaling, 'exit')
  await once(signaling.stdout, 'data')
  return {
    url: `ws://localhost:${port}`,
    async close() {
      signaling.kill('SIGKILL')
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
  const chunk = output !== undefined && 'output' in output ? output.output.find(({ type }) => type === 'chunk') : undefined
  if (chunk?.type !== 'chunk') throw new Error('nothing was built')
  return chunk.code
}

export async function listen(http: Server): Promise<number> {
  http.listen(0)
  await once(http, 'listening')
  return (http.address() as AddressInfo).port
}
