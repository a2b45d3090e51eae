// Installs missing packages, builds the page if needed, and becomes the signaling server. start.mjs loads it.
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build } from './build.mjs'
import { install } from './install.mjs'
import { readOptions } from './options.mjs'
import { ROOT } from './run.mjs'

const { program, args } = readOptions('npm start --')
stopWithNpm()
if (!(await install()) || (program === 'main' && !(await build()))) process.exit(1)

// The server runs in this process, so that signals reach it and no child can keep the port.
process.chdir(ROOT)
const server = join(ROOT, 'server', `${program}.ts`)
process.argv.splice(1, Infinity, server, ...args)
await import(pathToFileURL(server).href)

/**
 * A SIGTERM to npm ends npm and its shell, but the shell does not pass it on. So this checks whether the shell is gone.
 */
function stopWithNpm() {
  if (process.env.npm_lifecycle_event !== 'start') return
  const shell = process.ppid
  const timer = setInterval(() => {
    if (process.ppid === shell) return
    clearInterval(timer)
    process.kill(process.pid, 'SIGTERM')
  }, 250).unref()
}
