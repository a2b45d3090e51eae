/** How members tell each other that a server has had the list's link (K50). */
import type { Host } from '../host/host.ts'
import { isKeeper, isRemoteKeeper } from '../mesh/tab-id.ts'
import type { TabId } from '../host/ports.ts'

/** Such a keeper needs the link, and its id proves that it has it. */
export const runsInServer = (tab: TabId): boolean => isKeeper(tab) && !isRemoteKeeper(tab)

/** True if a connected member says that a server has had the link, or is that server's keeper. */
export function peersReportExposure({ routes }: Pick<Host, 'routes'>): boolean {
  return routes.peers.some(({ tab, hello }) => hello.exposed === true || runsInServer(tab))
}
