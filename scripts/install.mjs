// Installs the packages if node_modules does not match package-lock.json.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT, run } from './run.mjs'

/** Returns true if the packages are installed afterwards. Otherwise the reason was printed. */
export async function install() {
  if (isInstalled()) return true
  console.log('Installing packages (npm ci) ...')
  const { code } = await run([...npm(), 'ci', '--include=dev', '--no-audit', '--no-fund', '--loglevel=notice'], {
    shell: needsShell(),
    // npm 11.17 passes this on from the user's .npmrc, and then refuses it as an option. `npm ci` reads that file itself.
    env: { npm_config_allow_scripts: undefined },
  })
  if (code === 0) return true
  const hint =
    'If it found no version before a date, `min-release-age` holds back a package that is that new. Otherwise, is the package registry in reach?'
  console.error(`The packages could not be installed: npm ci ended with ${code}. ${hint}`)
  return false
}

/**
 * As its last step, npm writes a copy of what it installed to node_modules. An interrupted installation therefore does
 * not count, and packages that were installed by hand do.
 */
function isInstalled() {
  const wanted = packagesOf(join(ROOT, 'package-lock.json'))
  const found = packagesOf(join(ROOT, 'node_modules', '.package-lock.json'))
  if (wanted === null || found === null) return false
  return Object.entries(wanted).every(([path, pack]) => {
    if (path === '') return true
    const there = found[path]
    // Optional packages for other platforms are missing.
    if (there === undefined) return pack.optional === true || pack.devOptional === true
    return there.version === pack.version && there.integrity === pack.integrity
  })
}

function packagesOf(path) {
  try {
    return JSON.parse(readFileSync(path, 'utf8')).packages
  } catch {
    return null
  }
}

/** The npm that runs this script, otherwise the one on the path. */
function npm() {
  const own = process.env.npm_execpath
  return own?.endsWith('npm-cli.js') ? [process.execPath, own] : ['npm']
}

const needsShell = () => process.platform === 'win32' && npm().length === 1
