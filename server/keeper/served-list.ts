/** One kept list while tabs have it open. */
import type { Introduce } from '../../client/mesh/types.ts'
import { ListLives } from '../../shared/open-list/list-lives.ts'
import { SETTINGS } from '../../shared/host/settings.ts'
import { REPLICA } from '../../shared/limits.ts'
import type { JoinRequest } from '../../shared/signaling.ts'
import type { EditSecret } from '../../shared/wire/link.ts'
import type { OpenPorts } from './ports.ts'
import { ServerMember, type ReasonToClose } from './server-member.ts'

export type ServedList = ServerMember<ListLives>

/** `isInServer`: see MeshOptions. `inTrouble`: see ServerMember. */
export function serveList(
  opening: OpenPorts,
  secret: EditSecret,
  introduceBy: (request: JoinRequest) => Introduce,
  isInServer: boolean,
  inTrouble: (trouble: ReasonToClose) => void = () => {},
): Promise<ServedList> {
  const about = { replication: REPLICA, settings: SETTINGS, keeps: true, inTrouble }
  return ServerMember.open({ ...about, opening, secret, introduceBy, isInServer }, (options, changed) => ListLives.open(options, changed))
}
