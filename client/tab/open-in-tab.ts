/** Opens what a link leads to in this page. Its nodes are told what happens to the page, and end when it closes. */
import type { SupervisorOptions } from '../../shared/supervisor/options.ts'
import { openLink, type RunningMember, type Opening, type OpenLink } from '../../shared/supervisor/connect.ts'
import { BUILD } from '../../shared/limits.ts'
import { newTab, openMeshLater, type LazyMesh, type OpenMesh } from '../network/lazy-mesh.ts'
import type { OpenMeshOptions } from '../network/open-mesh.ts'
import type { Ports } from './ports.ts'
import type { Device } from '../../shared/wire/hello.ts'

interface OpeningInTab
  extends Pick<OpenMeshOptions, 'admits' | 'signalingUrl'>, Pick<Opening<LazyMesh>, 'secret' | 'replication' | 'settings' | 'shows'> {
  readonly openMesh: OpenMesh
}

export function openInTab<L extends RunningMember>(
  ports: Ports,
  { openMesh, admits, signalingUrl, ...about }: OpeningInTab,
  begin: (options: SupervisorOptions, mesh: LazyMesh) => Promise<L>,
): Promise<OpenLink<LazyMesh, L>> {
  const reaching = { clock: ports.clock, admits, ...(signalingUrl === undefined ? {} : { signalingUrl }) }
  const connect: Opening<LazyMesh>['connect'] = (tab, keys) => openMeshLater({ ...reaching, tab, keys }, openMesh)
  const page = { ports, newTab, connect, watch: watchPage, build: OWN_BUILD, device: deviceOf(navigator), isSeen }
  return openLink({ ...page, ...about }, begin)
}

/** Returns what ends the watch. */
function watchPage(client: () => RunningMember | null, leave: () => void): () => void {
  const over = new AbortController()
  const { signal } = over
  document.addEventListener('resume', () => client()?.suspended(), { signal })
  document.addEventListener('visibilitychange', () => client()?.host.announce(), { signal })
  const hidden = (): void => {
    leave()
    // The nodes of a page in the back-forward cache have said farewell and must never step again (K5).
    addEventListener('pageshow', ({ persisted }: PageTransitionEvent) => persisted && location.reload(), { once: true })
  }
  addEventListener('pagehide', hidden, { signal })
  const unused = whenUsed(() => client()?.host.resting.use())
  return () => {
    over.abort()
    unused()
  }
}

const isSeen = (): boolean => document.visibilityState === 'visible'

/** Sent to other tabs, so that people can compare versions. No decision depends on it. */
const OWN_BUILD = import.meta.env.MODE === 'production' ? BUILD : `${BUILD}-dev`

// The kind of device that this browser runs on, so that people can tell tabs apart. No decision depends on it.

function deviceOf({ userAgent, maxTouchPoints }: Pick<Navigator, 'userAgent' | 'maxTouchPoints'>): Device {
  // An iPad identifies itself as a Macintosh, but no Macintosh has a touch screen.
  const isPad = userAgent.includes('iPad') || (userAgent.includes('Macintosh') && maxTouchPoints > 1)
  const isAndroid = userAgent.includes('Android')
  const isPhone = /iPhone|iPod|Mobile/.test(userAgent)
  if (isPad || userAgent.includes('Tablet') || (isAndroid && !isPhone)) return 'tablet'
  return isPhone ? 'phone' : 'computer'
}

/** Tells when somebody uses this page, so that the cluster does not rest (K8). */
const SIGNS = ['keydown', 'pointerdown', 'pointermove', 'touchstart', 'wheel', 'scroll', 'input', 'drop'] as const
/** Moves and scrolls come by the dozen. One call in this time is enough. */
const PAUSE_MS = 500

/** Calls back before the page itself hears of the event. Returns what ends the calls. */
function whenUsed(used: () => void): () => void {
  let usedAt = -Infinity
  const heard = (): void => {
    const now = performance.now()
    if (document.visibilityState === 'hidden' || now - usedAt < PAUSE_MS) return
    usedAt = now
    used()
  }
  const options = { capture: true, passive: true } as const
  for (const sign of SIGNS) addEventListener(sign, heard, options)
  document.addEventListener('visibilitychange', heard)
  return () => {
    for (const sign of SIGNS) removeEventListener(sign, heard, options)
    document.removeEventListener('visibilitychange', heard)
  }
}
