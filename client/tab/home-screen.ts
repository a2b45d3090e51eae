/**
 * On iPhones and iPads, a home screen app has its own storage, so its icon must open the share link from which it was
 * added. With a manifest it would open the front page. Chromium needs a manifest to install a page, so it is removed
 * only on Apple devices.
 */
export function openHereFromHomeScreen(): void {
  // Only browsers on iOS and iPadOS have this property.
  if (!('standalone' in navigator)) return
  const capable = document.createElement('meta')
  capable.name = 'apple-mobile-web-app-capable'
  capable.content = 'yes'
  document.querySelector('link[rel=manifest]')?.replaceWith(capable)
}
