/** The front page's retries and its mark on old counts, in virtual time, with a stand-in for the server's answers. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { StoredSummary } from '../../client/state/front-page.ts'
import { FrontUpdates } from '../../client/state/front-updates.ts'
import { visitList } from '../../client/state/visit-list.ts'
import type { Browser } from '../../client/tab/browser.ts'
import { readKeptList } from '../../client/tab/read-kept-list.ts'
import { summaryTexts } from '../../client/ui/messages/front.ts'
import type { ListSummary } from '../../client/view.ts'
// Loaded in advance, because virtual time does not wait for the page's dynamic import.
import '../../client/state/front-sync.ts'

vi.mock('../../client/tab/read-kept-list.ts', () => ({ readKeptList: vi.fn() }))
vi.mock('../../client/state/visit-list.ts', () => ({ visitList: vi.fn() }))

const MARKED = 'All done, may be out of date'
const UNMARKED = 'All done, kept on the server'

function stored(room: string, fields: Partial<ListSummary> = {}): StoredSummary {
  const counts = { items: 2, open: 0, unseen: 0, pending: 0 }
  const holders = { boats: [], latest: null, others: [], onlyHere: false, serverCopy: 'present' } as const
  return {
    summary: { id: room, link: '', name: room, ...counts, ...holders, ...fields },
    record: { room, secret: '', visitedAt: 0 } as StoredSummary['record'],
    expectsLog: true,
    mayBeKept: true,
  }
}

class FrontPage {
  readonly updates: FrontUpdates
  /** When the page asked for each list, in seconds since it was shown. */
  readonly asked: Record<string, number[]> = {}
  answer: (room: string) => ReturnType<typeof readKeptList> = async () => 'no-reply'
  rows: readonly string[] = []
  readonly #lists: readonly StoredSummary[]

  constructor(lists: readonly StoredSummary[] = [stored('shop')]) {
    this.#lists = lists
    const shownAt = Date.now()
    vi.mocked(readKeptList).mockImplementation((_, { room }) => {
      ;(this.asked[room] ??= []).push(Math.round((Date.now() - shownAt) / 1_000))
      return this.answer(room)
    })
    const registry = {
      person: async () => ({ id: 'me' }),
      nodes: async () => [],
      lists: async () => lists.map(({ record }) => record),
    }
    const locks = { take: async () => ({ release() {} }), held: async () => new Set() }
    const outbox = { sessions: async () => [] }
    this.updates = new FrontUpdates({ registry, locks, outbox } as unknown as Browser, async () => void this.#draw())
  }

  async show(): Promise<void> {
    void this.updates.start(async () => this.#draw(), false)
    await pass(100)
  }

  #draw(): readonly StoredSummary[] {
    const texts = this.#lists.map(this.updates.snapshot()).map(summaryTexts)
    this.rows = texts.map(({ holds, has }) => `${holds}, ${has}`)
    return this.#lists
  }
}

/** Short steps, so that each dynamic import ends before much virtual time has passed. */
async function pass(ms: number): Promise<void> {
  const end = Date.now() + ms
  while (Date.now() < end) {
    await vi.advanceTimersByTimeAsync(50)
    await new Promise((resolve) => setImmediate(resolve))
  }
}

let window: EventTarget

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'] })
  window = new EventTarget()
  vi.stubGlobal('addEventListener', window.addEventListener.bind(window))
  vi.stubGlobal('document', Object.assign(new EventTarget(), { hidden: false }))
  vi.stubGlobal('reportError', expect.unreachable)
  vi.stubGlobal('navigator', { onLine: true })
  vi.stubGlobal('requestAnimationFrame', (draw: () => void) => draw())
  vi.mocked(visitList).mockReset().mockResolvedValue('current')
})

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

test('K15d: the front page marks a row and retries with backoff until the server answers, and then visits', async () => {
  const page = new FrontPage()
  await page.show()
  expect(page.rows).toEqual([MARKED])
  await pass(50_000)
  expect(page.rows).toEqual([MARKED])
  page.answer = async () => 'not-here'
  await pass(60_000)
  expect(page.asked).toEqual({ shop: [0, 2, 6, 14, 29, 44, 59] })
  expect(page.rows).toEqual([UNMARKED])
  expect(visitList).toHaveBeenCalledOnce()
})

test('K15d: a row is marked while the first request hangs, and no second one is sent beside it', async () => {
  const page = new FrontPage()
  page.answer = () => new Promise(() => {})
  await page.show()
  expect(page.rows).toEqual([UNMARKED])
  await pass(20_000)
  expect(page.rows).toEqual([MARKED])
  expect(page.asked).toEqual({ shop: [0] })
})

test('K15d: the front page marks and retries only the kept lists that the server has not provided', async () => {
  const page = new FrontPage([stored('refused'), stored('answered'), stored('unkept', { serverCopy: undefined })])
  page.answer = async (room) => (room === 'refused' ? 'incomplete' : room === 'answered' ? 'not-here' : 'no-reply')
  vi.mocked(visitList).mockResolvedValue('unfinished')
  await page.show()
  await pass(5_000)
  expect(page.rows).toEqual([MARKED, UNMARKED, 'All done, '])
  expect(page.asked).toEqual({ refused: [0, 2], answered: [0], unkept: [0] })
})

test('K15d: a visit that ends well removes the mark, although the log could not be read', async () => {
  const page = new FrontPage()
  page.answer = async () => 'incomplete'
  await page.show()
  await pass(5_000)
  expect(page.rows).toEqual([UNMARKED])
  expect(page.asked).toEqual({ shop: [0] })
})

test('K15d: the front page retries a list of which it has only the link, but has no counts to mark', async () => {
  const page = new FrontPage([stored('new', { isOnlyLink: true, items: null, serverCopy: undefined })])
  await page.show()
  await pass(5_000)
  expect(page.rows).toEqual(['Not opened here yet, '])
  expect(page.asked).toEqual({ new: [0, 2] })
})

test.each<[string, (page: FrontPage) => unknown]>([
  ['is hidden', () => Object.assign(document, { hidden: true }).dispatchEvent(new Event('visibilitychange'))],
  ['opens a list', ({ updates }) => updates.stop()],
])('K15d: the front page stops retrying when it %s', async (_, leave) => {
  const page = new FrontPage()
  await page.show()
  await pass(5_000)
  leave(page)
  await pass(60_000)
  expect(page.asked).toEqual({ shop: [0, 2] })
})

test('K15d: a browser that goes offline removes the marks at once, and stops retrying', async () => {
  const page = new FrontPage()
  await page.show()
  expect(page.rows).toEqual([MARKED])
  Object.assign(navigator, { onLine: false })
  window.dispatchEvent(new Event('offline'))
  await pass(100)
  expect(page.rows).toEqual([UNMARKED])
  await pass(60_000)
  expect(page.asked).toEqual({ shop: [0] })
})
