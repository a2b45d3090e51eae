/** Runs the keeper's member for one list while tabs have the list open. */
import type { OpenSignaling } from '../../shared/mesh/types.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { SETTINGS } from '../../shared/host/settings.ts'
import { ListRepair } from '../../shared/keeper/list-repair.ts'
import { REPLICA } from '../../shared/limits.ts'
import type { JoinRequest } from '../../shared/signaling.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import type { EditSecret } from '../../shared/wire/share-link.ts'
import type { KeeperPorts } from './ports.ts'
import { ServerMember, type ReasonToClose } from './headless-member.ts'

export type ServedList = ServerMember<ListClient>

/**
 * Opens the list, and repairs it if it is damaged. For `isInServer` see `MeshOptions`. `onFailure` reports why the
 * member must be closed. `beforeLoad` is called once the journals have been checked, and may throw to refuse the list.
 * `onReplaced` is called once, when the list learns that its link was replaced.
 */
export async function serveList(
  opening: KeeperPorts,
  secret: EditSecret,
  signalingFor: (request: JoinRequest) => OpenSignaling,
  isInServer: boolean,
  onFailure: (reason: ReasonToClose) => void = () => {},
  beforeLoad: () => void = () => {},
  onReplaced: () => void = () => {},
): Promise<ServedList> {
  const repair = new ListRepair(opening.ports, opening.problems, keysOf(secret).room)
  await repair.inspect()
  beforeLoad()
  const common = { replication: REPLICA, settings: SETTINGS, keeps: true, onFailure }
  let list: ServedList | null = null
  let isReplaced = false
  const update = (): void => {
    if (list === null || isReplaced) return
    isReplaced = list.client.link.isReplaced
    if (isReplaced) onReplaced()
    else repair.update(list)
  }
  list = await ServerMember.open(
    { ...common, opening, secret, signalingFor, isInServer },
    (options, changed, server) => {
      const handleChange = (): void => {
        changed()
        // Deferred, because the repair may force a new cluster, which must not happen during a node's step.
        queueMicrotask(update)
      }
      return ListClient.open(options, handleChange, {}, { secret, server })
    },
  )
  queueMicrotask(update)
  return list
}
