/** A fake Web Storage. As in a browser, its own keys are the stored keys. */
export function fakeStorage(): Record<string, string> {
  const stored = Object.create({
    getItem: (key: string) => stored[key] ?? null,
    setItem: (key: string, value: string) => void (stored[key] = value),
    removeItem: (key: string) => delete stored[key],
  }) as Record<string, string>
  return stored
}
