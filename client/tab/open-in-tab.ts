/**
 * Opens a share link's list or room in this page. Its nodes receive the page's lifecycle events, and stop when the page
 * closes.
 */
import type { SupervisorOptions } from '../../shared/supervisor/options.ts'
import { openLink, type RunningMember, type Opening, type OpenLink } from '../../shared/supervisor/connect.ts'
import { BUILD } from '../../shared/limits.ts'
import { newTab, openLazyMesh, type LazyMesh, type OpenMesh } from '../network/lazy-mesh.ts'
import type { OpenMeshOptions } from '../network/open-mesh.ts'
import { shareOpenLock } from './open-lock.ts'
import type { Ports } from './ports.ts'
import type { Device } from '../../shared/wire/hello.ts'

interface OpeningInTab
  extends
    Pick<OpenMeshOptions, 'signalingUrl'>,
    Pick<Opening<LazyMesh>, 'secret' | 'replication' | 'settings' | 'presence' | 'app'> {
  readonly openMesh: OpenMesh
}

/** Shares the open lock until the member leaves. */
export async function openInTab<L extends RunningMember>(
  ports: Ports,
  { openMesh, signalingUrl, ...about }: OpeningInTab,
  begin: (options: SupervisorOptions, mesh: LazyMesh) => Promise<L>,
): Promise<OpenLink<LazyMesh, L>> {
  const meshOptions = { clock: ports.clock, ...(signalingUrl === undefined ? {} : { signalingUrl }) }
  const connect: Opening<LazyMesh>['connect'] = (tab, keys) => openLazyMesh({ ...meshOptions, tab, keys }, openMesh)
  const openLock = ports.openLockName && (await shareOpenLock(ports, about.secret))
  const watch: Opening<LazyMesh>['watch'] = (client, leave) => {
    const unwatch = watchPage(client, leave)
    return () => {
      openLock?.release()
      unwatch()
    }
  }
  const page = { ports, newTab, connect, watch, build: OWN_BUILD, device: deviceOf(navigator), isSeen }
  return openLink({ ...page, ...about }, begin)
}

/** Forwards page lifecycle events and user activity to the client. Returns a function that removes the listeners. */
function watchPage(client: () => RunningMember | null, leave: () => void): () => void {
  const controller = new AbortController()
  const { signal } = controller
  document.addEventListener('resume', () => client()?.suspended(), { signal })
  document.addEventListener('visibilitychange', () => client()?.host.announce(), { signal })
  const handlePageHide = (): void => {
    leave()
    // The nodes of a page in the back-forward cache have sent their farewell and must never step again (K5).
    addEventListener('pageshow', ({ persisted }: PageTransitionEvent) => persisted && location.reload(), { once: true })
  }
  addEventListener('pagehide', handlePageHide, { signal })
  // Firefox may abort a listener when it shuts the tab's process down, and then still runs the next one (K5d).
  addEventListener('pagehide', leave, { signal })
  const stopActivity = onUserActivity(() => client()?.host.idle.recordActivity())
  return () => {
    controller.abort()
    stopActivity()
  }
}

const isSeen = (): boolean => document.visibilityState === 'visible'

/** Sent to other tabs, so that users can compare versions. For display only. */
const OWN_BUILD = import.meta.env.MODE === 'production' ? BUILD : `${BUILD}-dev`

// Guesses the device type, so that users can distinguish tabs. For display only.

function deviceOf({ userAgent, maxTouchPoints }: Pick<Navigator, 'userAgent' | 'maxTouchPoints'>): Device {
  // An iPad identifies itself as a Macintosh, but no Macintosh has a touch screen.
  const isPad = userAgent.includes('iPad') || (userAgent.includes('Macintosh') && maxTouchPoints > 1)
  const isAndroid = userAgent.includes('Android')
  const isPhone = /iPhone|iPod|Mobile/.test(userAgent)
  if (isPad || userAgent.includes('Tablet') || (isAndroid && !isPhone)) return 'tablet'
  return isPhone ? 'phone' : 'computer'
}

/** Events that count as user activity and keep the cluster from going idle (K8). */
const ACTIVITY_EVENTS = [
  'keydown',
  'pointerdown',
  'pointermove',
  'touchstart',
  'wheel',
  'scroll',
  'input',
  'drop',
] as const
/** Throttles activity reports, because pointer and scroll events come in bursts. */
const THROTTLE_MS = 500

/**
 * Calls `used` on user activity, in the capture phase, before the page's own handlers. Returns a function that removes
 * the listeners.
 */
function onUserActivity(used: () => void): () => void {
  let usedAt = -Infinity
  const handleActivity = (): void => {
    const now = performance.now()
    if (document.visibilityState === 'hidden' || now - usedAt < THROTTLE_MS) return
    usedAt = now
    used()
  }
  const options = { capture: true, passive: true } as const
  for (const type of ACTIVITY_EVENTS) addEventListener(type, handleActivity, options)
  document.addEventListener('visibilitychange', handleActivity)
  return () => {
    for (const type of ACTIVITY_EVENTS) removeEventListener(type, handleActivity, options)
    document.removeEventListener('visibilitychange', handleActivity)
  }
}
