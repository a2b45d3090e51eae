/** Opens what a link leads to in this page. Its nodes are told what happens to the page, and end when it closes. */
import type { LifeOptions } from '../../shared/life/options.ts'
import { openLink, type Living, type Opening, type OpenLink } from '../../shared/life/open-link.ts'
import { BUILD } from '../../shared/limits.ts'
import { newTab, openMeshLater, type LaterMesh, type OpenMesh } from '../mesh/later.ts'
import type { OpenMeshOptions } from '../mesh/open.ts'
import { deviceOf } from './device.ts'
import type { Ports } from './ports.ts'
import { whenUsed } from './use.ts'

interface OpeningInTab
  extends Pick<OpenMeshOptions, 'admits' | 'signalingUrl'>, Pick<Opening<LaterMesh>, 'secret' | 'replication' | 'settings' | 'shows'> {
  readonly openMesh: OpenMesh
}

export function openInTab<L extends Living>(
  ports: Ports,
  { openMesh, admits, signalingUrl, ...about }: OpeningInTab,
  begin: (options: LifeOptions, mesh: LaterMesh) => Promise<L>,
): Promise<OpenLink<LaterMesh, L>> {
  const reaching = { clock: ports.clock, admits, ...(signalingUrl === undefined ? {} : { signalingUrl }) }
  const connect: Opening<LaterMesh>['connect'] = (tab, keys) => openMeshLater({ ...reaching, tab, keys }, openMesh)
  const page = { ports, newTab, connect, watch: watchPage, build: OWN_BUILD, device: deviceOf(navigator), isSeen }
  return openLink({ ...page, ...about }, begin)
}

/** Returns what ends the watch. */
function watchPage(life: () => Living | null, leave: () => void): () => void {
  const over = new AbortController()
  const { signal } = over
  document.addEventListener('resume', () => life()?.suspended(), { signal })
  document.addEventListener('visibilitychange', () => life()?.host.announce(), { signal })
  const hidden = (): void => {
    leave()
    // The nodes of a page in the back-forward cache have said farewell and must never step again (K5).
    addEventListener('pageshow', ({ persisted }: PageTransitionEvent) => persisted && location.reload(), { once: true })
  }
  addEventListener('pagehide', hidden, { signal })
  const unused = whenUsed(() => life()?.host.resting.use())
  return () => {
    over.abort()
    unused()
  }
}

const isSeen = (): boolean => document.visibilityState === 'visible'

/** Sent to other tabs, so that people can compare versions. No decision depends on it. */
const OWN_BUILD = import.meta.env.MODE === 'production' ? BUILD : `${BUILD}-dev`
