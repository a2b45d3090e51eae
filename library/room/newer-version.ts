/** Compares this member's version of the app with those of the room and of its other members (O4). */
import type { PeerTab } from '../../shared/host/routes.ts'
import { baseLevel, reaches } from '../../shared/replica/levels.ts'
import { versionAt } from '../../shared/room/room-replica.ts'
import type { RoomClient } from './room-client.ts'

type Member = Pick<RoomClient, 'host' | 'replica'>

/** A member without the state does not know yet whether its `upgrade` works. */
const hasState = ({ hello }: PeerTab): boolean => hello.level !== 1

const newerPeers = ({ host, replica }: Member): readonly PeerTab[] =>
  host.routes.peers.filter(({ hello }) => baseLevel(hello.levels.max) > baseLevel(replica.levels.max))

/** True if a connected member has a newer version of the app. */
export const hasNewerPeer = (member: Member): boolean => newerPeers(member).length > 0

/** True if a connected member is going to upgrade the room, or has done so. */
export const isSuperseded = (member: Member): boolean => newerPeers(member).some(hasState)

/** True if this member's `upgrade` has failed, and a connected member may be able to run commands. */
export function hasFitterPeer({ host, replica }: Member, keeperTab: string | undefined): boolean {
  const isFit = ({ tab, hello }: PeerTab): boolean =>
    tab !== keeperTab && hello.cannotUpgrade !== true && reaches(hello.levels, replica.level)
  return replica.cannotUpgrade && host.routes.peers.some(isFit)
}

/** Tells the app's developer once which version makes this member wait for a reload. */
export class VersionWarning {
  #warnedOf = 0

  /** `keeper` is the one that this tab ran last. Its log may be all that is left of the newer version. */
  check(member: Member, keeper: Pick<Member, 'replica'> | undefined): void {
    const stops = [member.replica.stop, keeper?.replica.stop].map((stop) => (stop?.type === 'level' ? stop.level : 0))
    const peers = newerPeers(member).flatMap((peer) => (hasState(peer) ? peer.hello.levels.max : []))
    const [own, newest] = [versionAt(member.replica.levels.max), Math.max(...[...stops, ...peers].map(versionAt))]
    if (newest <= Math.max(own, this.#warnedOf)) return
    this.#warnedOf = newest
    // oxlint-disable-next-line no-console -- only the app's developer can act on this
    console.warn(
      `Flotilla: this page has version ${own} of the app, and the room has version ${newest}, so it waits for a reload. ` +
        `To roll back, release the old code with a \`version\` above ${newest}.`,
    )
  }
}
