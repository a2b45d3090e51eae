/** The lock by which the push worker finds a page. */
import { expect, onTestFinished, test, vi } from 'vitest'
import { attachPage } from '../../client/network/push-subscription.ts'

/** Attaches a page that is attached already. The worker tells it its id only when `answer` is called. */
async function attachAgain() {
  const [previous, next] = [new AbortController(), new AbortController()]
  const postMessage = vi.fn<(message: string, ports: MessagePort[]) => void>()
  const request = vi.fn((_name: string, _options: object, hold: () => unknown) => hold())
  const registration = { scope: { endsWith: () => true }, active: { postMessage } }
  vi.stubGlobal('navigator', { serviceWorker: { getRegistrations: async () => [registration] }, locks: { request } })
  vi.stubGlobal('document', Object.assign(new EventTarget(), { hidden: true }))
  await attachPage('room', next.signal, previous)
  const port = postMessage.mock.lastCall![1][0]!
  onTestFinished(() => {
    port.close()
    vi.unstubAllGlobals()
  })
  const answer = (): Promise<void> => {
    port.postMessage('client')
    return expect.poll(() => request).toHaveBeenCalled()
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
