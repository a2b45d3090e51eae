// Finds the browsers for end-to-end tests: given by a variable, installed, or downloaded.
import { accessSync, constants, existsSync, readFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { run, tool } from './run.mjs'

const CHROMIUM = {
  debian: 'chromium',
  variable: 'CHROMIUM_PATH',
  names: ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'chrome'],
  places: [
    '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
    '/Applications/Chromium.app/Contents/MacOS/Chromium',
    'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
  ],
}

/** Chromium's headless shell, which uses a third less processor time than the full browser. */
const SHELL = {
  debian: 'chromium-headless-shell',
  variable: 'CHROMIUM_SHELL_PATH',
  names: ['chromium-headless-shell', 'chrome-headless-shell'],
  places: [],
}

const FIREFOX = {
  debian: 'firefox-esr',
  variable: 'FIREFOX_PATH',
  names: ['firefox-esr', 'firefox'],
  places: ['/Applications/Firefox.app/Contents/MacOS/firefox', 'C:\\Program Files\\Mozilla Firefox\\firefox.exe'],
}

/** Optional programs for long tests, which are skipped without them. WebKit needs a display. */
const OTHERS = [
  { debian: 'webkit2gtk-driver', names: ['WebKitWebDriver'] },
  { debian: 'xvfb', names: ['Xvfb'] },
  { debian: 'redis-server', names: ['redis-server'] },
  // Debian keeps the server's own programs off the PATH.
  { debian: 'postgresql', names: ['pg_ctlcluster', 'initdb'] },
]

export const HOW_TO_GET_CHROMIUM = [
  'There is no Chromium, so every test that needs it failed. One of these helps:',
  '  Debian, as root:  apt-get install chromium',
  '  elsewhere:        npx playwright-core install chromium',
  '  one you have:     CHROMIUM_PATH=/path/to/chromium npm test',
].join('\n')

/**
 * Returns the path of each browser, or null if it is unavailable. Missing programs are installed first, as far as the
 * run `needs` them: 'nothing', one 'headless' Chromium, or 'everything'. The full Chromium stands in for the headless
 * shell if there is no shell, or if CHROMIUM_PATH is set.
 */
export async function findBrowsers(needs) {
  if (needs === 'everything' && isDebianAsRoot()) await aptInstall(missingPrograms())
  const found = await findInstalled()
  if (needs === 'nothing' || isGiven(CHROMIUM) || (needs === 'headless' ? found.shell : found.chromium) !== null) {
    return found
  }
  if (needs === 'headless' && isDebianAsRoot()) await aptInstall([SHELL])
  else {
    console.log("The tests need Chromium. Downloading it into Playwright's cache ...")
    await run(tool('playwright-core', ['install', '--no-shell', 'chromium']), { limitMs: 10 * 60_000 })
  }
  return findInstalled()
}

async function findInstalled() {
  const chromium = find(CHROMIUM) ?? (await playwrightsOwn())
  const shell = isGiven(CHROMIUM) && !isGiven(SHELL) ? null : find(SHELL)
  return { chromium, shell: shell ?? chromium, firefox: find(FIREFOX) }
}

function missingPrograms() {
  const browsers = isGiven(CHROMIUM) ? [CHROMIUM, FIREFOX] : [CHROMIUM, SHELL, FIREFOX]
  return [
    ...browsers.filter((browser) => !isGiven(browser) && find(browser) === null),
    ...OTHERS.filter(({ names }) => findOnPath(names) === null),
  ]
}

/** A path that was given is used or refused, but never replaced by another browser. */
function find({ variable, names, places }) {
  if (isGiven({ variable })) {
    const given = process.env[variable]
    if (isProgram(given)) return given
    console.error(`${variable} names ${given}, which is not a program.`)
    return null
  }
  return findOnPath(names) ?? places.find(isProgram) ?? null
}

function findOnPath(names) {
  const folders = (process.env.PATH ?? '').split(delimiter).filter((folder) => folder !== '')
  const ending = process.platform === 'win32' ? '.exe' : ''
  return names.flatMap((name) => folders.map((folder) => join(folder, name + ending))).find(isProgram) ?? null
}

const isGiven = ({ variable }) => (process.env[variable] ?? '') !== ''

function isProgram(path) {
  try {
    accessSync(path, constants.X_OK)
    return true
  } catch {
    return false
  }
}

function isDebianAsRoot() {
  if (process.getuid?.() !== 0 || !existsSync('/etc/os-release')) return false
  // Not on Ubuntu, whose packages of these names only install a snap.
  return /^ID=debian$/m.test(readFileSync('/etc/os-release', 'utf8'))
}

async function aptInstall(programs) {
  if (programs.length === 0) return
  console.log(`The tests need ${programs.map(({ debian }) => debian).join(', ')}. Installing with apt-get ...`)
  const options = { env: { DEBIAN_FRONTEND: 'noninteractive' }, capture: true, limitMs: 10 * 60_000 }
  await run(['apt-get', 'update', '-qq'], options)
  // One package at a time, so that an unavailable one does not block the others.
  for (const { debian } of programs) {
    const { code, output } = await run(['apt-get', 'install', '-y', '-qq', '--no-install-recommends', debian], options)
    if (code !== 0) console.error(output)
  }
}

async function playwrightsOwn() {
  if (isGiven(CHROMIUM)) return null
  const { chromium } = await import('playwright-core')
  const path = chromium.executablePath()
  return isProgram(path) ? path : null
}
