/** The browser's ports and capabilities that the page uses. Created once per page. */
import type { PlainTransition } from '../../shared/host/transition.ts'
import { pageSources, TabClock } from '../../shared/adapters/clock.ts'
import type { ListVisit } from '../../shared/list-client/visit.ts'
import { portsOfBrowser, type Ports } from './ports.ts'
import { cachePageOffline, type NewerBuild } from './offline-cache.ts'

export interface Browser extends Ports {
  /** True if this window is known to be private, so that its storage is deleted when it closes. */
  readonly isPrivate: () => boolean
  readonly newerBuild: NewerBuild
  /** Listeners for the transitions of this page's nodes, whichever list is open. */
  readonly transitionListeners: TransitionListeners
  /** Set in the copy with which the front page visits a list. */
  readonly visit?: ListVisit
}

export type TransitionListeners = Set<(transition: TimedTransition) => void>

/** A transition and its time: milliseconds since 1970, by a clock that never goes back. */
export type TimedTransition = PlainTransition & { readonly at: number }

export function openBrowser(): Browser {
  const clock = new TabClock(
    pageSources(() => new Worker(new URL('./clock-worker.ts', import.meta.url), { type: 'module' })),
  )
  const ports = portsOfBrowser(clock)
  let isKnownPrivate = false
  // A browser that blocks site data refuses the file system with the same error as a private window.
  if (ports.locks !== null) void isPrivateWindow().then((is) => (isKnownPrivate = is))
  return {
    ...ports,
    isPrivate: () => isKnownPrivate,
    newerBuild: cachePageOffline(),
    transitionListeners: new Set(),
  }
}

/**
 * Detects a private window. Firefox and Safari deny private windows the origin private file system, without prompting
 * the user. Chromium (156) does not reveal incognito windows; the result is then false, because a false warning would
 * be worse than none.
 */
export async function isPrivateWindow(
  storage: StorageManager | undefined = globalThis.navigator?.storage,
): Promise<boolean> {
  if (storage?.getDirectory === undefined) return false
  try {
    await storage.getDirectory()
    return false
  } catch (error) {
    // Firefox: SecurityError. Safari: UnknownError, "for an unknown transient reason".
    return (
      error instanceof DOMException &&
      (error.name === 'SecurityError' || /unknown transient reason/.test(error.message))
    )
  }
}
