/** The lock by which the push worker finds a page. */
import { expect, onTestFinished, test, vi } from 'vitest'
import { attachPage } from '../../client/network/push-subscription.ts'

/** Attaches a page that is attached already. The worker tells it its id only when `answer` is called. */
async function attachAgain() {
  const [previous, next] = [new AbortController(), new AbortController()]
  const asked = Promise.withResolvers<MessagePort>()
  const locked = Promise.withResolvers<void>()
  const registration = {
    scope: { endsWith: () => true },
    active: { postMessage: (_: string, [port]: MessagePort[]) => asked.resolve(port!) },
  }
  const request = (_name: string, _options: object, hold: () => unknown) => locked.resolve(void hold())
  vi.stubGlobal('navigator', { serviceWorker: { getRegistrations: async () => [registration] }, locks: { request } })
  vi.stubGlobal('document', Object.assign(new EventTarget(), { hidden: true }))
  await attachPage('room', next.signal, previous)
  const port = await asked.promise
  onTestFinished(() => {
    port.close()
    vi.unstubAllGlobals()
  })
  const answer = (): Promise<void> => {
    port.postMessage('client')
    return locked.promise
  }
  return { previous, next, answer }
}

test('K17c: a page that attaches again releases its earlier lock only once it holds the new one', async () => {
  const { previous, answer } = await attachAgain()
  expect(previous.signal.aborted).toBe(false)
  await answer()
  expect(previous.signal.aborted).toBe(true)
})

test('K17c: a page that leaves before the worker has answered releases its earlier lock too', async () => {
  const { previous, next } = await attachAgain()
  next.abort()
  expect(previous.signal.aborted).toBe(true)
})
