/** Opens a BroadcastChannel, which browsers count among a site's data and may forbid. */

/** Null if the browser has none, or denies it. Firefox's constructor throws where cookies are blocked. */
export function openBroadcast(name: string): BroadcastChannel | null {
  try {
    return new BroadcastChannel(name)
  } catch {
    return null
  }
}
