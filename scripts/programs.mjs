// Finds and installs the programs that the tests need. A browser may also be given by a variable, or downloaded.
import { accessSync, constants, existsSync, readFileSync, readdirSync } from 'node:fs'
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

/** Chromium's headless shell, which uses less processor time than the full browser (docs/testing.md). */
const SHELL = {
  debian: 'chromium-headless-shell',
  variable: 'CHROMIUM_SHELL_PATH',
  names: ['chromium-headless-shell', 'chrome-headless-shell'],
}

const FIREFOX = {
  debian: 'firefox-esr',
  variable: 'FIREFOX_PATH',
  names: ['firefox-esr', 'firefox'],
  places: ['/Applications/Firefox.app/Contents/MacOS/firefox', 'C:\\Program Files\\Mozilla Firefox\\firefox.exe'],
}

/** Debian keeps the programs of each PostgreSQL version here, off the PATH. */
const POSTGRES = '/usr/lib/postgresql'
const postgresVersions = () => (existsSync(POSTGRES) ? readdirSync(POSTGRES) : [])

/** What the long tests need besides the browsers above. tests/programs.long.test.ts checks that none is left out. */
const others = () => [
  { debian: 'webkit2gtk-driver', names: ['WebKitWebDriver'] },
  { debian: 'xvfb', names: ['Xvfb'] },
  { debian: 'redis-server', names: ['redis-server'] },
  { debian: 'postgresql', names: ['initdb'], places: postgresVersions().map((v) => join(POSTGRES, v, 'bin/initdb')) },
  { debian: 'nginx', names: ['nginx'] },
  { debian: 'caddy', names: ['caddy'] },
  { debian: 'systemd', names: ['systemd-analyze'] },
  { debian: 'procps', names: ['ps'] },
  { debian: 'poppler-utils', names: ['pdftotext'] },
]

const HOW_TO_GET_CHROMIUM = [
  'There is no Chromium, so every test that tried to start it failed. One of these helps:',
  '  Debian, as root:  apt-get install chromium',
  '  elsewhere:        npx playwright-core install chromium',
  '  one you have:     CHROMIUM_PATH=/path/to/chromium npm test',
].join('\n')

/** True for the report of a test that failed with the error of tests/support/browser.ts. */
export const lacksChromium = (failure) => failure.includes('\nNo Chromium')

export const describeMissing = (missing) =>
  `These programs are missing, by their names in Debian: ${missing.join(', ')}.`

/** The notes that end a run. They mention a missing program only if it may explain a failed or skipped test. */
export function notesOnPrograms({ missing, failures, skipped }) {
  // A test without Chromium fails instead of being skipped.
  const optional = missing.filter((name) => name !== CHROMIUM.debian)
  const notes = failures.some(lacksChromium) ? [HOW_TO_GET_CHROMIUM] : []
  if (optional.length > 0 && skipped > 0) {
    notes.push(`${describeMissing(optional)} Any test that needs one was skipped.`)
  }
  return notes
}

/**
 * Returns the path of each browser or null, and as `missing` the Debian packages of all unavailable programs. Programs
 * are installed first, as far as the run `needs` them: 'nothing', one 'headless' Chromium, or 'everything'. The full
 * Chromium stands in for the headless shell if there is no shell, or if CHROMIUM_PATH is set.
 */
export async function findPrograms(needs) {
  if (needs === 'everything' && isDebianAsRoot()) {
    const browsers = isGiven(CHROMIUM) ? [FIREFOX] : [CHROMIUM, SHELL, FIREFOX]
    await aptInstall([...browsers, ...others()].filter((program) => !isGiven(program) && find(program) === null))
  }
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
  const firefox = find(FIREFOX)
  const missing = [chromium === null && CHROMIUM, firefox === null && FIREFOX, ...others().filter((one) => !find(one))]
  return { chromium, shell: shell ?? chromium, firefox, missing: missing.filter(Boolean).map(({ debian }) => debian) }
}

/** A path that was given is used or refused, but never replaced by another browser. */
function find({ variable, names, places = [] }) {
  if (isGiven({ variable })) {
    const given = process.env[variable]
    if (isProgram(given)) return given
    console.error(`${variable} names ${given}, which is not a program.`)
    return null
  }
  return findOnPath(names) ?? places.find(isProgram) ?? null
}

/** Also searches the sbin folders, which Debian puts only on root's PATH. */
function findOnPath(names) {
  const folders = [...(process.env.PATH ?? '').split(delimiter).filter(Boolean), '/usr/sbin', '/sbin']
  const ending = process.platform === 'win32' ? '.exe' : ''
  return names.flatMap((name) => folders.map((folder) => join(folder, name + ending))).find(isProgram) ?? null
}

const isGiven = ({ variable }) => variable !== undefined && (process.env[variable] ?? '') !== ''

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
