// `prepare`: builds everything in the package that is not a source file. npm runs it before packing, for `npm pack` and
// for an installation from a git address. npm also runs it after `npm ci` and `npm install` in this folder. It does
// nothing then, because `npm start` builds the page. npm sets a variable only when it packs.
import './node-version.mjs'
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { build } from './build.mjs'
import { install } from './install.mjs'
import { ROOT, run, tool } from './run.mjs'

const { npm_command: command, npm_package_resolved: packed } = process.env
const isInstallation = ['ci', 'install'].includes(command) && packed === undefined
if (!isInstallation && !((await install()) && (await build()) && (await compile()))) process.exitCode = 1

/** Compiles server and library to JavaScript with types. */
async function compile() {
  rmSync(join(ROOT, 'lib'), { recursive: true, force: true })
  const { code } = await run(tool('tsc', ['-p', 'library/tsconfig.package.json'], '@typescript/native'))
  if (code !== 0) console.error(`The package could not be compiled: tsc ended with ${code}.`)
  return code === 0
}
