/** Runs a `flotilla` command as a process. */
import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { pathToFileURL } from 'node:url'
import { expect, vi } from 'vitest'
import { bundledProgram } from '../support/server-bundle.ts'
import { cleanups } from './folders.ts'

const BUNDLE = new URL('.', pathToFileURL(await bundledProgram('main'))).href
/** The equivalent of scripts/flotilla.mjs that runs the bundled source instead of the built package. */
const FLOTILLA = `
  import { readOptions } from './scripts/options.mjs'
  const { program, args } = readOptions('flotilla')
  process.argv.splice(2, Infinity, ...args)
  await import(${JSON.stringify(BUNDLE)} + program.replace('../library/', '') + '.mjs')`

interface Running {
  readonly child: ChildProcess
  readonly output: () => string
  readonly prints: (text: string) => Promise<void>
  readonly ended: Promise<{ readonly code: unknown; readonly output: string }>
}

export function flotilla(keep: string, ...args: readonly string[]): Running {
  const child = spawn(process.execPath, ['--input-type=module', '-e', FLOTILLA, 'flotilla', ...args, '--keep', keep])
  cleanups.push(() => child.kill('SIGKILL'))
  let output = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += String(chunk)))
  return {
    child,
    output: () => output,
    prints: (text) => vi.waitFor(() => expect(output).toContain(text), { timeout: 60_000 }),
    ended: once(child, 'close').then(([code]) => ({ code, output })),
  }
}

export const succeeds = (text: string): object => ({ code: 0, output: expect.stringContaining(text) })
export const fails = (text: string): object => ({ code: 1, output: expect.stringContaining(text) })
