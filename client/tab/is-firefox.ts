/** For behaviour that no feature test reveals. Other engines, also Firefox on iOS, say "like Gecko" without a slash. */
export const isFirefox = (): boolean => globalThis.navigator?.userAgent?.includes('Gecko/') ?? false
