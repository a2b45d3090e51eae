/**
 * A Chromium without Playwright's launch defaults: hidden tabs are really hidden and throttled, and the back-forward
 * cache is on. In a Chromium that Playwright launches, every page counts as visible and none is cached.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { chromium, type ConnectOverCDPTransport, type Page } from 'playwright-core'
import { CHROMIUM_ARGS, findChromium, type Machine } from './browser.ts'

export async function startPlainChromium(flags: readonly string[] = []): Promise<Machine> {
  const profile = await mkdtemp(join(tmpdir(), 'flotilla-plain-'))
  const args = [
    '--headless=new',
    ...CHROMIUM_ARGS,
    ...flags,
    `--user-data-dir=${profile}`,
    '--remote-debugging-port=0',
    'about:blank',
  ]
  const child = spawn(findChromium()!, args, { stdio: 'ignore' })
  const browser = await chromium.connectOverCDP(await withoutFocusEmulation(await addressOf(profile)), {
    noDefaults: true,
  })
  const close = async (): Promise<void> => {
    await browser.close()
    if (child.exitCode !== null || child.signalCode !== null) return
    child.kill('SIGKILL')
    await once(child, 'exit')
  }
  return {
    context: browser.contexts()[0]!,
    profile,
    close,
    discard: () => close().then(() => rm(profile, { recursive: true, force: true, maxRetries: 10 })),
  }
}

/** The page's visibility state, and how long a 50 ms setTimeout really takes: the shortest of three, in ms. */
export function throttling(page: Page): Promise<{ readonly state: string; readonly gap: number }> {
  return page.evaluate(async () => {
    const gaps: number[] = []
    for (let i = 0; i < 4; i += 1) {
      const start = performance.now()
      await new Promise((resolve) => setTimeout(resolve, 50))
      gaps.push(performance.now() - start)
    }
    return { state: document.visibilityState, gap: Math.min(...gaps.slice(1)) } // The first wait may begin in the middle of a throttled second.
  })
}

/** Playwright emulates focus in every page, which keeps it visible. No option turns that off since 1.66. */
async function withoutFocusEmulation(address: string): Promise<ConnectOverCDPTransport> {
  const socket = new WebSocket(address)
  const transport: ConnectOverCDPTransport = {
    send(message: { readonly method?: string }) {
      const isFocus = message.method === 'Emulation.setFocusEmulationEnabled'
      socket.send(JSON.stringify(isFocus ? { ...message, params: { enabled: false } } : message))
    },
    close: () => socket.close(),
  }
  socket.addEventListener('message', ({ data }) => transport.onmessage?.(JSON.parse(data)))
  socket.addEventListener('close', () => transport.onclose?.())
  await once(socket, 'open')
  return transport
}

async function addressOf(profile: string): Promise<string> {
  const file = join(profile, 'DevToolsActivePort')
  const end = performance.now() + 60_000
  while (!existsSync(file) || !readFileSync(file, 'utf8').includes('\n')) {
    if (performance.now() > end) throw new Error('Chromium did not start')
    await new Promise((resolve) => setTimeout(resolve, 50))
  }
  return `ws://127.0.0.1:${readFileSync(file, 'utf8').replace('\n', '')}`
}
