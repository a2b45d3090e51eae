/** The shell recipes of docs/scripts.md, with a stand-in for `npx` that prints what it is given. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { isPosix } from '../support/platform.ts'

const MANUAL = readFileSync(new URL('../../docs/scripts.md', import.meta.url), 'utf8')
const CRON_PATH = '/usr/bin:/bin'

test.skipIf(!isPosix)(
  "the cron jobs find a Node outside cron's PATH, and the bridge keeps its token through a reboot",
  () => {
    const HOME = mkdtempSync(join(tmpdir(), 'flotilla-'))
    onTestFinished(() => rmSync(HOME, { recursive: true }))
    const [lists, bin] = [join(HOME, 'lists'), join(HOME, 'my nvm')]
    for (const folder of [lists, bin]) mkdirSync(folder)
    writeFileSync(join(bin, 'npx'), '#!/bin/sh\necho "$4 $5 $BRIDGE_TOKEN"', { mode: 0o755 })
    writeFileSync(join(bin, 'openssl'), '#!/bin/sh\necho "token$$"', { mode: 0o755 })
    const shell = (script: string, cwd: string, PATH: string) =>
      execFileSync('/bin/sh', ['-c', script], { cwd, env: { HOME, PATH }, encoding: 'utf8' }).trim()

    shell(/^.*> settings.*$/m.exec(MANUAL)![0], lists, `${bin}:${CRON_PATH}`)
    expect(statSync(join(lists, 'settings')).mode & 0o077).toBe(0)
    const jobs = [...MANUAL.matchAll(/^(?:@reboot|(?:[\d*]+ ){5}) *(.*)$/gm)].map(([, job]) => job!)
    const boot = () => jobs.map((job) => shell(job, HOME, CRON_PATH))
    const first = boot()
    expect(first).toEqual([
      expect.stringMatching(/^add food.link /),
      expect.stringMatching(/^bridge food.link token\d+$/),
    ])
    expect(boot()).toEqual(first)
  },
)
