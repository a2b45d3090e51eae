// The options of `npx flotilla` and `npm start --`. They are passed to the server as environment variables, because it
// reads nothing else.
import { readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'

const OPTIONS = {
  port: { type: 'string', short: 'p' },
  host: { type: 'string' },
  keep: { type: 'string' },
  'no-keep': { type: 'boolean' },
  partial: { type: 'boolean' },
  trust: { type: 'string', multiple: true },
  help: { type: 'boolean', short: 'h' },
  version: { type: 'boolean', short: 'v' },
}

/** The number of arguments that each command takes, and their description for error messages. */
const COMMANDS = {
  keep: { needs: 'the link of a list', min: 1, max: Infinity },
  lists: { needs: 'nothing after it', min: 0, max: 0 },
  delete: { needs: 'the id or the link of one list', min: 1, max: 1 },
  backup: { needs: 'the name of one file', min: 1, max: 1 },
  restore: { needs: 'the name of one file', min: 1, max: 1 },
  repair: { needs: 'nothing after it', min: 0, max: 0 },
}

const help = (command) => `Serves Flotilla: a shared list that lives in the browser tabs which have it open.

Usage: ${command} [options]
       ${command} keep <link>…      keeps lists of another server on this computer
       ${command} lists             shows the kept lists and rooms
       ${command} delete <id|link>  deletes one of them
       ${command} backup <file>     writes all of them to a file, also while the server runs
       ${command} restore <file>    replaces them by a backup, and sets the previous ones aside
       ${command} repair            rebuilds a damaged folder from what can be read

  -p, --port <number>   where to listen (PORT, 3000)
      --host <address>  on which address (HOST, all of them)
      --keep <folder>   where it stores lists that people ask it to keep (KEEP, ~/.flotilla/lists);
                        a postgres:// address stores them in that database
      --no-keep         keeps no lists or rooms
      --partial         for restore: leaves out readable lists, which a database cannot keep
      --trust <sha-256> for keep: trusts the certificate with this fingerprint
  -h, --help            prints this
  -v, --version         prints the version

Further settings are environment variables, such as HTTPS_PORT, PUBLIC_URL and KEEP_ROOMS: see docs/server-reference.md.`

/**
 * Copies the options to the environment. Returns the program to run, as its path in `server` without the extension, and
 * its arguments. Ends the process after --help, --version and unknown options.
 */
export function readOptions(command) {
  const { values, positionals } = parse(command)
  const { port, host, keep, 'no-keep': keepsNone, trust, partial, ...asked } = values
  if (asked.help || asked.version) {
    const { version } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'))
    console.log(asked.help ? help(command) : version)
    process.exit(0)
  }
  if (port !== undefined) process.env.PORT = port
  if (host !== undefined) process.env.HOST = host
  if (keep !== undefined) process.env.KEEP = keep
  if (keepsNone) process.env.KEEP = 'off'
  if (trust !== undefined) process.env.TRUST_CERTIFICATES = trust.join(',')
  const [word, ...rest] = positionals
  if (word === undefined) return { program: 'main', args: [] }
  if (word === 'keep') {
    // `keep` defaults to its own folder, because a local server may have its folder open. It ignores KEEP=off and a
    // database, which are for that server.
    if (keep?.includes('://')) {
      console.error('keep stores its lists in a folder, not in a database.')
      process.exit(2)
    }
    if (/^(?:off)?$|:\/\//.test(process.env.KEEP?.trim() ?? '')) process.env.KEEP = join(homedir(), '.flotilla', 'kept')
    return { program: 'keeper/remote/main', args: rest }
  }
  // `npm start` runs in the checkout, wherever it was typed.
  const typedIn = (process.env.npm_lifecycle_event === 'start' && process.env.INIT_CWD) || '.'
  return {
    program: 'keeper/commands',
    args: [
      word,
      ...rest.map((arg) => (word === 'delete' ? arg.trim() : resolve(typedIn, arg))),
      ...(partial ? ['--partial'] : []),
    ],
  }
}

function parse(command) {
  try {
    // An id may begin with a dash. With a space before it, it is not taken for an option.
    const args = process.argv
      .slice(2)
      .map((arg, at, all) => (all[at - 1] === 'delete' && /^-[\w-]{21}$/.test(arg) ? ` ${arg}` : arg))
    const parsed = parseArgs({ args, options: OPTIONS, allowPositionals: true })
    const [word, ...rest] = parsed.positionals
    if (word === undefined) return parsed
    // Other messages would repeat the address with its password.
    if (parsed.positionals.some((arg) => /postgres(?:ql)?:\/\//i.test(arg))) {
      throw new Error('The address of a database belongs after --keep, or into KEEP.')
    }
    if (!Object.hasOwn(COMMANDS, word)) throw new Error(`Unexpected: ${parsed.positionals.join(' ')}`)
    const { needs, min, max } = COMMANDS[word]
    if (rest.length < min || rest.length > max) throw new Error(`${word} needs ${needs}.`)
    return parsed
  } catch (error) {
    console.error(`${error.message}\n\n${help(command)}`)
    process.exit(2)
  }
}
