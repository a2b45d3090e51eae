/** Null for an invalid absolute URL. `URL.parse` and `URL.canParse` are newer than the oldest supported browsers. */
export function parseUrl(address: string): URL | null {
  try {
    return new URL(address)
  } catch {
    return null
  }
}
