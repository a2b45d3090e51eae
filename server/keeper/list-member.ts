/** One kept list while tabs have it open. */
import type { Introduce } from '../../shared/mesh/types.ts'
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
 * Opens the list, and repairs it if it is damaged. `isInServer`: see MeshOptions. `inTrouble`: see ServerMember. `beforeLoad` is called
 * when the journals have been checked, and may throw to refuse the list.
 */
export async function serveList(
  opening: KeeperPorts,
  secret: EditSecret,
  introduceBy: (request: JoinRequest) => Introduce,
  isInServer: boolean,
  inTrouble: (trouble: ReasonToClose) => void = () => {},
  beforeLoad: () => void = () => {},
): Promise<ServedList> {
  const repair = new ListRepair(opening.ports, opening.problems, keysOf(secret).room)
  await repair.inspect()
  beforeLoad()
  const about = { replication: REPLICA, settings: SETTINGS, keeps: true, inTrouble }
  let list: ServedList | null = null
  list = await ServerMember.open({ ...about, opening, secret, introduceBy, isInServer }, (options, changed) =>
    ListClient.open(options, () => {
      changed()
      // Later, because the repair may force a new cluster, which must not happen within a node's turn.
      queueMicrotask(() => list !== null && repair.update(list))
    }),
  )
  return list
}
