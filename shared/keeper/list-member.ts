/** Runs the keeper's member for one list while tabs have the list open. */
import { ListClient } from '../list-client/list-client.ts'
import { SETTINGS } from '../host/settings.ts'
import { peersReportExposure, runsInServer } from './link-exposure.ts'
import { ListRepair } from './list-repair.ts'
import { REPLICA } from '../limits.ts'
import { putFact } from '../supervisor/records.ts'
import { keysOf } from '../wire/keys.ts'
import type { EditSecret } from '../wire/share-link.ts'
import type { KeeperPorts } from './ports.ts'
import { ServerMember, type ServeOptions } from './server-member.ts'

export type ServedList = ServerMember<ListClient>

interface ListServeOptions extends ServeOptions {
  /** Called once the journals have been checked. May throw to refuse the list. */
  readonly beforeLoad?: () => void
  /** Called once, when the list learns that its link was replaced. */
  readonly onReplaced?: () => void
}

/** The ports of a `LogHolder` that are the same for all lists. The press of Keep is standing consent. */
export const LIST_KEEPER = { serve: serveList, hasConsent: () => true } as const

/** Opens the list, and repairs it if it is damaged. */
export async function serveList(
  opening: KeeperPorts,
  secret: EditSecret,
  { tuning, onFailure = () => {}, beforeLoad, onReplaced, onChange, ...network }: ListServeOptions,
): Promise<ServedList> {
  const { room } = keysOf(secret)
  const repair = new ListRepair(opening.ports, opening.problems, room)
  let isExposed = (await repair.inspect()).exposed !== null
  beforeLoad?.()
  const common = { replication: REPLICA, settings: SETTINGS, keeps: true, onFailure }
  let list: ServedList | null = null
  let isReplaced = false
  const update = (): void => {
    if (list === null || isReplaced) return
    isReplaced = list.client.link.isReplaced
    if (isReplaced) return onReplaced?.()
    const { host } = list.client
    // A keeper in the server needs no record, which would also make an empty list count as received (K10b).
    if (!isExposed && !runsInServer(host.options.tab) && peersReportExposure(host)) {
      isExposed = true
      putFact(opening.ports.registry, room, 'exposed', 'yes').catch(() => {}) // The next run hears it again.
      host.resendHello()
    }
    repair.update(list)
    onChange?.()
  }
  list = await ServerMember.open({ ...common, opening, secret, ...network }, (options, changed, server) => {
    const handleChange = (): void => {
      changed()
      // Deferred, because the repair may force a new cluster, which must not happen during a node's step.
      void Promise.resolve().then(update)
    }
    return ListClient.open(
      { ...options, ...tuning, isLinkExposed: () => isExposed },
      handleChange,
      {},
      { secret, server },
    )
  })
  void Promise.resolve().then(update)
  return list
}
