/** `flotilla keep`. `scripts/options.mjs` has parsed the command line. */
import { keepLists } from '../../server/keeper/remote/keep-lists.ts'
import type { RemoteLink } from '../../server/keeper/remote/remote-link.ts'
import { linkOf } from './address.ts'
import { ScriptError } from './errors.ts'

const links = new Map<string, RemoteLink>()
for (const [at, list] of process.argv.slice(2).entries()) {
  try {
    const link = await linkOf(list)
    links.set(link.secret, link)
  } catch (error) {
    process.stderr.write(`Argument ${at + 1}: ${ScriptError.from(error).message}\n`)
    process.exit(1)
  }
}
process.umask(0o077)
await keepLists([...links.values()], process.env['KEEP'] ?? '', (process.env['TRUST_CERTIFICATES'] ?? '').split(','))
