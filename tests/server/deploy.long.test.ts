/**
 * Tests the files in server/deploy without root or a container engine: runs each Containerfile step in a folder that
 * stands in for the image, and runs the systemd unit's command. The build stage gets the tarball that the package tests
 * share. With NPM_INSTALL=1, it runs `npm ci` and `npm pack` itself, which takes minutes.
 */
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join, relative } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { packedTarball } from '../package/packed.ts'
import { freePort } from '../support/free-port.ts'
import { findProgram } from '../support/programs.ts'
import { isPosix } from '../support/platform.ts'

const ROOT = join(import.meta.dirname, '../..')
const DEPLOY = join(ROOT, 'server/deploy')
const run = promisify(execFile)
const folder = mkdtempSync(join(tmpdir(), 'flotilla-deploy-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** A folder that stands in for an image's file system. */
interface Image {
  readonly root: string
  workdir: string
  readonly env: Record<string, string>
  check: readonly string[]
  command: readonly string[]
}

const IGNORED = readFileSync(join(ROOT, '.dockerignore'), 'utf8').trim().split('\n')
let image: Image

beforeAll(async () => {
  if (!isPosix) return
  // Only root may use chown.
  stub('chown', '')
  if (process.env['NPM_INSTALL'] !== '1') {
    const pack = `'pack --pack-destination') cp '${await packedTarball()}' "$3"`
    stub(
      'npm',
      `case "$1 $2" in 'ci ') test -f package-lock.json ;; ${pack} ;; *) exec '${findProgram('npm')!}' "$@" ;; esac`,
    )
  }
  image = await imageOf(readFileSync(join(DEPLOY, 'Containerfile'), 'utf8'))
}, 900_000)

/** Replaces a program in the Containerfile's steps by a shell script. */
function stub(program: string, script: string): void {
  writeFileSync(join(folder, program), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
}

async function imageOf(file: string): Promise<Image> {
  const stages = new Map<string, Image>()
  let image: Image | null = null
  for (const line of file
    .replaceAll(/^#.*\n/gm, '')
    .replaceAll('\\\n', '')
    .split('\n')) {
    const [, word = '', rest = ''] = /^(\w+)\s+(.*)$/.exec(line) ?? []
    if (word === 'FROM') {
      const [, name = 'last'] = / AS (\w+)$/.exec(rest) ?? []
      image = { root: join(folder, name), workdir: '/', env: {}, check: [], command: [] }
      stages.set(name, image)
    } else if (word !== '') await runInstruction(image!, word, rest, stages)
  }
  return image!
}

async function runInstruction(
  image: Image,
  word: string,
  rest: string,
  stages: ReadonlyMap<string, Image>,
): Promise<void> {
  switch (word) {
    case 'WORKDIR':
      image.workdir = rest
      return void mkdirSync(image.root + rest, { recursive: true })
    case 'COPY': {
      const [, stage, from, to] = /^(?:--from=(\w+) )?(\S+) (\S+)$/.exec(rest)!
      const isWanted = (path: string): boolean => !IGNORED.includes(relative(ROOT, path))
      if (stage === undefined) {
        return cpSync(join(ROOT, from!), join(image.root, image.workdir, to!), { recursive: true, filter: isWanted })
      }
      return cpSync(stages.get(stage)!.root + from!, image.root + to!, { recursive: true })
    }
    case 'RUN':
      await run('sh', ['-c', inside(image, rest)], {
        cwd: image.root + image.workdir,
        env: environmentOf(image),
      })
      return
    case 'ENV':
      for (const [, name, value] of rest.matchAll(/(\w+)=(\S+)/g)) image.env[name!] = inside(image, value!)
      return undefined
    case 'HEALTHCHECK':
      image.check = JSON.parse(rest.replace('CMD ', ''))
      return undefined
    case 'CMD':
      image.command = JSON.parse(rest)
      return undefined
    case 'USER':
    case 'EXPOSE':
      return undefined
    default:
      throw new Error(`${word} is not known here`)
  }
}

/** Rewrites absolute paths in `text` to point into the image's folder. */
const inside = ({ root }: Image, text: string): string => text.replaceAll(/(?<=^|\s)\/(?=\w)/g, `${root}/`)
const environmentOf = ({ env }: Image): NodeJS.ProcessEnv => ({
  ...process.env,
  ...env,
  NODE_ENV: undefined,
  PATH: `${folder}${delimiter}${process.env['PATH']}`,
})

/**
 * Starts the command, waits for `isUp`, and sends SIGTERM. Returns the exit code and the shutdown time in milliseconds.
 */
async function runUntilUp(
  [program, ...args]: readonly string[],
  options: object,
  isUp: () => Promise<boolean>,
): Promise<{ readonly code: number; readonly took: number }> {
  const child = spawn(program!, args, { ...options, stdio: ['ignore', 'ignore', 'inherit'] })
  const exit = once(child, 'exit')
  try {
    await expect.poll(isUp).toBe(true)
  } finally {
    child.kill()
  }
  const since = performance.now()
  const [code] = await exit
  return { code, took: performance.now() - since }
}

test.skipIf(!isPosix)(
  'the Containerfile builds a server that passes its health check on another PORT, keeps lists in its volume, and exits cleanly',
  async () => {
    const port = await freePort()
    const options = {
      cwd: image.root + image.workdir,
      env: { ...environmentOf(image), PORT: String(port), STUN_PORT: 'off' },
    }
    const isHealthy = () =>
      run(image.check[0]!, image.check.slice(1), options).then(
        () => true,
        () => false,
      )
    expect(await isHealthy()).toBe(false)
    const isUp = async () =>
      (await isHealthy()) && (await (await fetch(`http://localhost:${port}/`)).text()).includes('<script')
    expect(await runUntilUp(image.command, options, isUp)).toMatchObject({ code: 0 })
    expect(image.env['KEEP']).toBe(join(image.root, 'data/lists'))
  },
)

test.skipIf(!isPosix)('the Containerfile installs the versions of the lock file', () => {
  const versionsIn = (file: string): readonly string[] =>
    Object.entries<{ version: string }>(JSON.parse(readFileSync(file, 'utf8')).packages).map(
      ([path, { version }]) => `${path.split('node_modules/').at(-1)}@${version}`,
    )
  const locked = versionsIn(join(ROOT, 'package-lock.json'))
  const installed = versionsIn(join(image.root, image.workdir, 'node_modules/.package-lock.json'))
  expect(installed.filter((one) => !locked.includes(one))).toEqual([expect.stringMatching(/^flotilla@/)])
  expect(installed.filter((one) => /^(?:pg|vite)@/.test(one))).toEqual([expect.stringMatching(/^pg@/)])
})

const unit = readFileSync(join(DEPLOY, 'flotilla.service'), 'utf8')

test.skipIf(!isPosix)(
  "the systemd unit's command starts and exits cleanly with the unit's environment and no home folder",
  async () => {
    const [, command] = /^ExecStart=(.*)$/m.exec(unit)!
    const [, settings] = /^Environment=(.*)$/m.exec(unit)!
    const port = await freePort()
    const state = join(folder, 'state')
    const env = {
      ...Object.fromEntries(
        [...settings!.matchAll(/(\w+)=(\S+)/g)].map(([, name, value]) => [
          name,
          value!.replace('/var/lib/flotilla', state),
        ]),
      ),
      HOME: '/',
      PATH: `${image.root}${image.workdir}/node_modules/.bin${delimiter}${process.env['PATH']}`,
      PORT: String(port),
    }
    const isReady = () =>
      fetch(`http://127.0.0.1:${port}/readyz`).then(
        ({ ok }) => ok,
        () => false,
      )
    expect(await runUntilUp(command!.split(' '), { cwd: '/', env }, isReady)).toMatchObject({ code: 0 })
  },
)

test.runIf(findProgram('systemd-analyze') !== null)('systemd-analyze reports no problem in the unit file', async () => {
  const { stdout, stderr } = await run(findProgram('systemd-analyze')!, ['verify', join(DEPLOY, 'flotilla.service')])
  expect(`${stdout}${stderr}`).not.toContain('flotilla.service')
})
