/** This browser, as the page of lists sees it. Created once for each page. */
import type { PlainTransition } from '../../shared/host/transition.ts'
import { pageSources, TabClock } from '../../shared/adapters/clock.ts'
import { portsOfBrowser, type Ports } from './ports.ts'
import { storePage, type NewerBuild } from './offline-cache.ts'

export interface Browser extends Ports {
  /** True if this window is known to forget everything when it is closed. */
  readonly isPrivate: () => boolean
  readonly newerBuild: NewerBuild
  /** Everything that observes the nodes of this page, whichever list is open. */
  readonly onlookers: Onlookers
}

export type Onlookers = Set<(transition: SeenTransition) => void>

/** A transition and its time: milliseconds since 1970, by a clock that never goes back. */
export type SeenTransition = PlainTransition & { readonly at: number }

export function openBrowser(): Browser {
  const clock = new TabClock(pageSources(() => new Worker(new URL('./clock-worker.ts', import.meta.url), { type: 'module' })))
  let isKnownPrivate = false
  void isPrivateWindow().then((is) => (isKnownPrivate = is))
  return { ...portsOfBrowser(clock), isPrivate: () => isKnownPrivate, newerBuild: storePage(), onlookers: new Set() }
}

/**
 * Whether this window forgets everything when it is closed. Firefox and Safari give private windows no file system, and say so without
 * asking the user. Chromium (156) lets pages find out nothing about incognito windows. The answer is then false, because a wrong warning
 * would be worse.
 */
export async function isPrivateWindow(storage: StorageManager | undefined = globalThis.navigator?.storage): Promise<boolean> {
  if (storage?.getDirectory === undefined) return false
  try {
    await storage.getDirectory()
    return false
  } catch (error) {
    // Firefox: SecurityError. Safari: UnknownError, "for an unknown transient reason".
    return error instanceof DOMException && (error.name === 'SecurityError' || /unknown transient reason/.test(error.message))
  }
}
