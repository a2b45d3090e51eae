/** False without https or service workers, and in a tab of an iPhone, where only Home Screen apps get push messages. */
export const supportsPush = (): boolean =>
  'PushManager' in globalThis && 'Notification' in globalThis && 'serviceWorker' in navigator
