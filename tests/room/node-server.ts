/** A real signaling server for members in Node. Everything is cleaned up when the test ends. */
import { mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished, vi } from 'vitest'
import { attachSignaling, type SignalingOptions } from '../../server/attach.ts'

export function temporaryFolder() {
  const folder = mkdtempSync(join(tmpdir(), 'kept-room-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

export async function serveAttached(options: SignalingOptions) {
  const http = createServer()
  const signaling = attachSignaling(http, options)
  await new Promise<void>((resolve) => http.listen(0, 'localhost', resolve))
  onTestFinished(async () => {
    await signaling.close()
    http.closeAllConnections()
    http.close()
  })
  return { link: `http://localhost:${(http.address() as AddressInfo).port}/`, signaling }
}

export const serve = async (options: SignalingOptions) => (await serveAttached(options)).link

export function warnings() {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  return () => warn.mock.calls.flat()
}
