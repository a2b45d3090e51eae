/** Shows a system notification from the open page. It replaces an earlier one with the same title. Returns a function that closes it. */
export async function showNotification(title: string, body: string): Promise<() => void> {
  const options = { body, tag: title, icon: 'icon-192.png', data: location.href }
  try {
    const notification = new Notification(title, options)
    notification.addEventListener('click', () => window.focus())
    return () => notification.close()
  } catch {
    // Phones show notifications only through the service worker.
    const registration = await navigator.serviceWorker.ready
    await registration.showNotification(title, options)
    const shown = await registration.getNotifications({ tag: title })
    return () => shown.forEach((one) => one.close())
  }
}
