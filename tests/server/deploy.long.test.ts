/**
 * The files of server/deploy, run by an ordinary user without an engine for containers: each step of the Containerfile in a folder that
 * takes the place of the image, and the command of the systemd unit.
 */
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join, relative } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { freePort } from '../support/free-port.ts'
import { findProgram } from '../support/programs.ts'

const ROOT = join(import.meta.dirname, '../..')
const DEPLOY = join(ROOT, 'server/deploy')
const run = promisify(execFile)
const folder = mkdtempSync(join(tmpdir(), 'flotilla-deploy-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** A folder in place of the file system of an image. */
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
  // Only root may give a folder to another user.
  writeFileSync(join(folder, 'chown'), '#!/bin/sh\n')
  chmodSync(join(folder, 'chown'), 0o755)
  image = await imageOf(readFileSync(join(DEPLOY, 'Containerfile'), 'utf8'))
}, 900_000)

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
    } else if (word !== '') await take(image!, word, rest, stages)
  }
  return image!
}

async function take(image: Image, word: string, rest: string, stages: ReadonlyMap<string, Image>): Promise<void> {
  switch (word) {
    case 'WORKDIR':
      image.workdir = rest
      return void mkdirSync(image.root + rest, { recursive: true })
    case 'COPY': {
      const [, environment, from, to] = /^(?:--from=(\w+) )?(\S+) (\S+)$/.exec(rest)!
      const isWanted = (path: string): boolean => !IGNORED.includes(relative(ROOT, path))
      if (environment === undefined)
        return cpSync(join(ROOT, from!), join(image.root, image.workdir, to!), { recursive: true, filter: isWanted })
      return cpSync(stages.get(environment)!.root + from!, image.root + to!, { recursive: true })
    }
    case 'RUN':
      return void (await run('sh', ['-c', inside(image, rest)], { cwd: image.root + image.workdir, env: environmentOf(image) }))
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
    case 'VOLUME':
    case 'EXPOSE':
      return undefined
    default:
      throw new Error(`${word} is not known here`)
  }
}

/** With absolute paths in the folder. */
const inside = ({ root }: Image, text: string): string => text.replaceAll(/(?<=^|\s)\/(?=\w)/g, `${root}/`)
const environmentOf = ({ env }: Image): NodeJS.ProcessEnv => ({
  ...process.env,
  ...env,
  NODE_ENV: undefined,
  PATH: `${folder}${delimiter}${process.env['PATH']}`,
})

/** Starts the command, waits until `isUp`, and returns its exit code and how many ms it took to end. */
async function played(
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

test('the steps of the Containerfile make a server that is healthy, keeps lists in its volume, and ends', async () => {
  const port = await freePort()
  const check = image.check.map((word) => word.replace('localhost:3000', `localhost:${port}`))
  const options = { cwd: image.root + image.workdir, env: { ...environmentOf(image), PORT: String(port), STUN_PORT: 'off' } }
  const isHealthy = () =>
    run(check[0]!, check.slice(1)).then(
      () => true,
      () => false,
    )
  expect(await isHealthy()).toBe(false)
  const isUp = async () => (await isHealthy()) && (await (await fetch(`http://localhost:${port}/`)).text()).includes('<script')
  expect(await played(image.command, options, isUp)).toMatchObject({ code: 0 })
  expect(image.env['KEEP']).toBe(join(image.root, 'data/lists'))
})

const unit = readFileSync(join(DEPLOY, 'flotilla.service'), 'utf8')

test('the command of the systemd unit runs with its settings, without a home', async () => {
  const [, command] = /^ExecStart=(.*)$/m.exec(unit)!
  const [, settings] = /^Environment=(.*)$/m.exec(unit)!
  const port = await freePort()
  const state = join(folder, 'state')
  const env = {
    ...Object.fromEntries(
      [...settings!.matchAll(/(\w+)=(\S+)/g)].map(([, name, value]) => [name, value!.replace('/var/lib/flotilla', state)]),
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
  expect(await played(command!.split(' '), { cwd: '/', env }, isReady)).toMatchObject({ code: 0 })
})

test.runIf(findProgram('systemd-analyze') !== null)('systemd finds no mistake in the unit', async () => {
  const { stdout, stderr } = await run(findProgram('systemd-analyze')!, ['verify', join(DEPLOY, 'flotilla.service')])
  expect(`${stdout}${stderr}`).not.toContain('flotilla.service')
})
