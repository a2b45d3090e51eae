/**
 * Real browsers for tests. Two pages of one Chromium are two tabs of one machine, with common locks and IndexedDB. Two
 * Chromiums are two machines. Nothing is downloaded here.
 */
import { existsSync } from 'node:fs'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir, userInfo } from 'node:os'
import { join } from 'node:path'
import { chromium, type Browser, type BrowserContext } from 'playwright-core'
import type { Browser as FirefoxBrowser } from 'puppeteer-core'
import { findProgram } from './programs.ts'

export const CHROMIUM_ARGS = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
]

/** CHROMIUM_PATH, or the system's Chromium, or the one that Playwright downloaded. Null if there is none. */
export function findChromium(): string | null {
  const installed = ['chromium', 'chromium-browser', 'google-chrome'].map(findProgram)
  return findBrowser('CHROMIUM_PATH', [...installed, chromium.executablePath()])
}

/** The path of a headless Chromium: CHROMIUM_SHELL_PATH, the system's headless shell, or else any Chromium. */
function findShell(): string | null {
  return findBrowser('CHROMIUM_SHELL_PATH', [findProgram('chromium-headless-shell')]) ?? findChromium()
}

/** FIREFOX_PATH or the system's Firefox. Null if there is none. */
export function findFirefox(): string | null {
  return findBrowser('FIREFOX_PATH', ['firefox-esr', 'firefox'].map(findProgram))
}

export interface Machine {
  readonly context: BrowserContext
  /** The profile folder. Pass it to `startChromium` to restart the same machine. */
  readonly profile: string
  /** Closes the browser. The profile stays until `discard`. */
  close(): Promise<void>
  /** Closes the browser and deletes its profile. */
  discard(): Promise<void>
}

export interface ChromiumOptions {
  /** Use the full browser instead of the headless shell. */
  readonly whole?: boolean
  readonly profile?: string
  readonly args?: readonly string[]
  /** A command prefix for the browser, for example one that enters a network namespace. */
  readonly within?: readonly string[]
  /** Allow service workers, so that the page can open offline. */
  readonly storesPage?: boolean
  /** A touch screen of a phone's size. */
  readonly isPhone?: boolean
  /** Play animations. By default pages prefer reduced motion, because drawing frames without a GPU is expensive. */
  readonly isAnimated?: boolean
}

/** Starts a Chromium with a profile on disk, as durability tests need. */
export async function startChromium(options: ChromiumOptions = {}): Promise<Machine> {
  const path = requireChromium(options.whole === true ? findChromium() : findShell())
  const profile = options.profile ?? (await mkdtemp(join(tmpdir(), 'flotilla-chromium-')))
  const executablePath =
    options.within === undefined ? path : await writeWrapperScript([...options.within, path], profile)
  const context = await chromium.launchPersistentContext(profile, {
    executablePath,
    headless: true,
    reducedMotion: options.isAnimated === true ? 'no-preference' : 'reduce',
    serviceWorkers: options.storesPage === true ? 'allow' : 'block',
    args: [...CHROMIUM_ARGS, ...(options.args ?? [])],
    ...(options.isPhone === true && { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }),
  })
  const close = () => context.close()
  return {
    context,
    profile,
    close,
    discard: () => close().then(() => rm(profile, { recursive: true, force: true, maxRetries: 5 })),
  }
}

/** Playwright accepts only a single executable, so this writes a wrapper script for the command. */
async function writeWrapperScript(command: readonly string[], profile: string): Promise<string> {
  const script = join(profile, 'start.sh')
  await writeFile(script, `#!/bin/sh\nexec ${command.join(' ')} "$@"\n`, { mode: 0o755 })
  return script
}

/** A Chromium that stores nothing on disk. */
export function launchChromium(): Promise<Browser> {
  return chromium.launch({ executablePath: requireChromium(findShell()), args: [...CHROMIUM_ARGS] })
}

function requireChromium(path: string | null): string {
  if (path === null) throw new Error('No Chromium: install it, or say where it is in CHROMIUM_PATH.')
  return path
}

/** A headless Firefox, driven by WebDriver BiDi. It hides and throttles background tabs like one with a window. */
export async function startFirefox(
  preferences: Readonly<Record<string, boolean | number | string>> = {},
): Promise<FirefoxBrowser> {
  const executablePath = findFirefox()
  if (executablePath === null) throw new Error('No Firefox: install it, or say where it is in FIREFOX_PATH.')
  // Imported lazily: Puppeteer loads slowly, and few test files need it.
  const { launch } = await import('puppeteer-core')
  // Firefox refuses to run as root in another user's home folder, which `sudo` and container jobs pass on.
  const env = process.getuid?.() === 0 ? { ...process.env, HOME: userInfo().homedir } : process.env
  // By default Firefox logs "ICE failed" after five seconds without a working candidate, which a busy machine can exceed.
  const extraPrefsFirefox = { 'media.peerconnection.ice.trickle_grace_period': 60_000, ...preferences }
  return launch({ browser: 'firefox', executablePath, env, headless: true, extraPrefsFirefox })
}

/** A variable that is set decides alone: `npm test` sets it to the empty string if it found no such browser. */
function findBrowser(variable: string, installed: readonly (string | null)[]): string | null {
  const given = process.env[variable]
  return (given === undefined ? installed : [given]).find((path) => path !== null && existsSync(path)) ?? null
}
