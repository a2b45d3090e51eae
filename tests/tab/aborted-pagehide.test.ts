/** Firefox may abort a `pagehide` listener at any point, and then runs the next. An exception stands in for that. */
import { afterEach, expect, test, vi } from 'vitest'
import { openInTab } from '../../client/tab/open-in-tab.ts'
import type { Ports } from '../../client/tab/ports.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { SECRET } from '../sim/encrypted/secret.ts'
import { BrowsersFixture, texts } from '../supervisor/fixture.ts'
import { add } from '../supervisor/replicas.ts'

afterEach(() => vi.unstubAllGlobals())

/** Opens the laptop's list in a page, beside a phone that votes. `close` returns how many listeners were aborted. */
async function leaderInPage() {
  const listeners = new Map<() => void, AbortSignal>()
  vi.stubGlobal('document', new EventTarget())
  vi.stubGlobal('navigator', { userAgent: '' })
  vi.stubGlobal('removeEventListener', () => {})
  vi.stubGlobal('addEventListener', (type: string, listener: () => void, { signal }: { signal: AbortSignal }) => {
    if (type === 'pagehide') listeners.set(listener, signal)
  })
  const fixture = await BrowsersFixture.open(5)
  const options = fixture.options(fixture.laptop, 'a')
  const opening = { ...options, secret: SECRET, openMesh: () => new Promise<never>(() => {}) }
  const opened = openInTab(options as unknown as Ports, opening, () => ListClient.open(options, () => {}))
  const phone = await fixture.tab(fixture.phone, 'b')
  await fixture.until(() => phone.status.voters.length === 2)
  await fixture.pass(100)
  const close = (): number => {
    let aborted = 0
    for (const [listener, signal] of listeners) {
      try {
        if (!signal.aborted) listener()
      } catch {
        aborted++
      }
    }
    return aborted
  }
  return { fixture, options, laptop: (await opened).client, phone, close }
}

function abort(): never {
  throw new Error('aborted')
}

test('K5d: the other device goes on, and a pending edit is stored, if pagehide is aborted before the farewell', async () => {
  const { fixture, options, laptop, phone, close } = await leaderInPage()
  const put = vi.spyOn(options.outbox, 'put')
  vi.spyOn(options.transport, 'farewell').mockImplementationOnce(abort)
  void laptop.submit(packCommand(add('milk')))
  expect(close()).toBe(1)
  expect([put.mock.calls.length, laptop.status.hosted]).toEqual([1, []])
  await fixture.submit(phone, add('eggs'))
  expect(texts(phone)).toContain('eggs')
  expect(phone.status.voters).toEqual([phone.status.id])
})

test('K5d: a page sends one farewell, and releases its locks, if pagehide is aborted after its nodes stopped', async () => {
  const { fixture, options, close } = await leaderInPage()
  const farewell = vi.spyOn(options.transport, 'farewell')
  vi.spyOn(options.locks!, 'answerFor').mockImplementationOnce(abort)
  expect(close()).toBe(1)
  await fixture.pass(50)
  expect(farewell).toHaveBeenCalledOnce()
  expect([...(await options.locks!.held())]).toEqual([])
})
