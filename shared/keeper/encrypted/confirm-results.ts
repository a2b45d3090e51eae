/**
 * Confirms a page's last results if they are large or many (O28a). Otherwise they would stay in the encrypted log until
 * the session expires, because only a further command confirms them (C4).
 */
import type { Host } from '../../host/host.ts'
import { pack } from '../../wire/msgpack.ts'

/** Below these, a command of its own costs more than it saves. */
const WORTH_CONFIRMING = { results: 8, bytes: 16 * 1024 } as const

/** Call after every change. `noop`: the command to use, if not the filler of C6. */
export function confirmLargeResults(host: Host, noop?: Uint8Array): void {
  const { proposals, replica } = host.options
  const isLarge = (): boolean => {
    const results = replica.unconfirmedResults(proposals.session)
    return results.length >= WORTH_CONFIRMING.results || pack(results).length >= WORTH_CONFIRMING.bytes
  }
  if (proposals.confirmResultsIf(isLarge, noop)) host.propose()
}
