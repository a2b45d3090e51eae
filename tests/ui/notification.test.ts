/** A list's notification on a phone, where the service worker shows it. An iPhone refuses to close a young one. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { ListNotification } from '../../client/ui/browser/notification.ts'

let shown: readonly { readonly body: string; close(): void }[] = []
/** The age from which a notification can be closed. */
let closableAfter = 0

const registration = {
  active: null,
  getNotifications: async () => shown,
  async showNotification(_: string, { body }: { body: string }) {
    const at = Date.now()
    const one = {
      body,
      close: () => void (shown = shown.filter((other) => other !== one || Date.now() - at < closableAfter)),
    }
    shown = [...shown, one]
  },
}

beforeEach(() => {
  shown = []
  closableAfter = 30_000
  vi.useFakeTimers()
  vi.stubGlobal('location', { href: 'https://example.com/' })
  vi.stubGlobal('history', { state: null })
  // An arrow function throws when it is used as a constructor, like a phone's `Notification`.
  vi.stubGlobal(
    'Notification',
    Object.assign(() => {}, { permission: 'granted' }),
  )
  vi.stubGlobal('navigator', {
    serviceWorker: { ready: Promise.resolve(registration), getRegistration: async () => registration },
  })
})

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

async function bodiesAfter(ms: number): Promise<readonly string[]> {
  await vi.advanceTimersByTimeAsync(ms)
  return shown.map(({ body }) => body)
}

test('of several notifications within 30 s, the first is shown at once and the last replaces it afterwards', async () => {
  const notification = new ListNotification('list')
  for (const body of ['1 new', '2 new']) notification.show('Shop', body)
  expect(await bodiesAfter(10_000)).toEqual(['1 new'])
  notification.show('Shop', '3 new')
  expect(await bodiesAfter(19_000)).toEqual(['1 new'])
  expect(await bodiesAfter(1_000)).toEqual(['3 new'])
  await bodiesAfter(30_000)
  notification.show('Shop', '4 new')
  expect(await bodiesAfter(0)).toEqual(['4 new'])
})

test('a notification that waits is dropped when the user has seen the list', async () => {
  const notification = new ListNotification('list')
  for (const body of ['1 new', '2 new']) notification.show('Shop', body)
  notification.close()
  expect(await bodiesAfter(60_000)).not.toContain('2 new')
})

test('a browser that closes young notifications, as on Android, shows each one at once', async () => {
  closableAfter = 0
  const notification = new ListNotification('list')
  for (const body of ['1 new', '2 new']) notification.show('Shop', body)
  expect(await bodiesAfter(0)).toEqual(['2 new'])
  expect(await bodiesAfter(60_000)).toEqual(['2 new'])
})

test('a notification that was too young to close when the user saw the list is closed after 30 s', async () => {
  const notification = new ListNotification('list')
  notification.show('Shop', '1 new')
  notification.close()
  expect(await bodiesAfter(29_000)).toEqual(['1 new'])
  expect(await bodiesAfter(1_000)).toEqual([])
})

test('a minute of items makes a sound twice, and the first item after the user has looked makes one again', async () => {
  closableAfter = 0
  const show = vi.spyOn(registration, 'showNotification')
  const sounds = () => show.mock.calls.flatMap(([, options]) => (Reflect.get(options, 'silent') ? [] : options.body))
  const notification = new ListNotification('list')
  for (let k = 0; k < 15; k++) {
    notification.show('Shop', `${k}`)
    await bodiesAfter(4_000)
  }
  notification.close()
  notification.show('Shop', 'next')
  await bodiesAfter(0)
  expect(sounds()).toEqual(['0', '8', 'next'])
})

test('K68b: a notification that is shown behind the print dialog leads to the list', async () => {
  vi.stubGlobal('history', { state: { hiddenFragment: '#secret' } })
  const show = vi.spyOn(registration, 'showNotification')
  new ListNotification('list').show('Picnic', 'Bread')
  await vi.advanceTimersByTimeAsync(0)
  expect(show).toHaveBeenCalledWith('Picnic', expect.objectContaining({ data: 'https://example.com/#secret' }))
})
