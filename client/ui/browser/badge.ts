/**
 * The installed app's badge: the sum of the unseen items of all open lists. Tabs publish counts in lock names, which
 * end with the tab.
 */

/** The lock of the tab that notifies and counts for a list, and the tag of its notification. */
export const alertsLock = (list: string): string => `alerts:${list}`

/** Locks fail while site data is blocked, and badges unless the page is installed as an app. */
const ignore = (): void => {}

/** Adds a list's count to the badge, until the returned function is called. */
export function addToBadge(list: string, count: number): () => void {
  let remove = ignore
  const removed = new Promise<void>((resolve) => (remove = resolve))
  const hold = (): Promise<void> => {
    updateBadge()
    return removed
  }
  navigator.locks?.request(`unseen:${list}:${count}`, { mode: 'shared' }, hold).then(updateBadge, ignore)
  return remove
}

export function updateBadge(): void {
  if ('setAppBadge' in navigator) navigator.locks?.request('badge', showSum).catch(ignore)
}

async function showSum(): Promise<void> {
  const { held = [] } = await navigator.locks.query()
  const counts = new Map<string, number>()
  for (const { name = '', clientId } of held) {
    const [kind, list = '', count] = name.split(':')
    // A suspended tab cannot withdraw its count when another tab takes over.
    if (kind === 'unseen' && held.some((lock) => lock.name === alertsLock(list) && lock.clientId === clientId)) {
      counts.set(list, Number(count))
    }
  }
  const sum = [...counts.values()].reduce((a, b) => a + b, 0)
  await (sum > 0 ? navigator.setAppBadge(sum) : navigator.clearAppBadge())
}
