/** The option `link`, `room.link` and the page's URL, with a fake address bar in virtual time. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest'

const [A, B] = ['a'.repeat(21) + 'A', 'b'.repeat(21) + 'Q']
const SITE = 'https://app.test'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers().unstubAllGlobals().restoreAllMocks())

/** Loads the modules anew, as a document at this address does. `session` is the tab's `sessionStorage`. */
async function load(address: string, session = new Map<string, string>()) {
  const reload = vi.fn<() => void>()
  const location = Object.assign(new URL(address, SITE), { reload })
  const navigate = (_state: unknown, _title: string, url: string): void =>
    void (location.href = new URL(url, location).href)
  const history = { pushState: navigate, replaceState: navigate }
  const listeners: [type: string, listener: (event: object) => void][] = []
  const addEventListener = (...added: (typeof listeners)[number]) => listeners.push(added)
  const sessionStorage = {
    getItem: (key: string) => session.get(key) ?? null,
    setItem: session.set.bind(session),
    removeItem: session.delete.bind(session),
  }
  const globals = { window: {}, location, history, sessionStorage, addEventListener }
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value)
  vi.resetModules()
  return {
    ...(await import('../../library/room/address-bar.ts')),
    ...(await import('../../library/room/page-link.ts')),
    location,
    session,
    warn: vi.spyOn(console, 'warn').mockImplementation(() => {}),
    route: (url: string) => history.pushState(null, '', url),
    click: () => listeners.forEach(([type, listener]) => type === 'click' && listener({ isTrusted: true })),
    reloads(): number {
      vi.runAllTimers()
      return reload.mock.calls.length
    },
  }
}

test.each([
  [undefined, `/game?round=2#${B}`],
  ['', `/game?round=2#${B}`],
  [A, `/game?round=2#${A}`],
  [`#${A}`, `/game?round=2#${A}`],
  [`/play#${A}`, `/play#${A}`],
  ['/play', `/play#${B}`],
  ['./play?team=1', `/app/play?team=1#${B}`],
  [`https://other.test/#${A}`, `https://other.test/#${A}`],
  [`#/board/${A}/edit?from=/${B}`, `/game?round=2#/board/${A}/edit?from=/${B}`],
  ['/#!/board/', `/#!/board/${B}`],
  [`javascript:void 0#${A}`, `/game?round=2#${A}`],
  [`Join me at ${SITE}/#${A}`, `/game?round=2#${A}`],
])('O21: with the link %s, a page that has routed away from its sign-in token shares %s', async (given, shared) => {
  const page = await load('/app/login?token=abc')
  const link = page.readLink(given)
  page.route('/game?round=2')
  expect(page.shareLink(link, link.secret ?? B, '')).toBe(new URL(shared, SITE).href)
})

test.each([A.slice(0, -1), `/play#${A.slice(0, -1)}`, `#/board/${A.slice(0, -1)}`, `#${A}/`, '#/board', 'lobby'])(
  'the malformed link %s is rejected instead of creating a room',
  async (given) => {
    const { readLink } = await load('/')
    expect(() => readLink(given)).toThrow(expect.objectContaining({ code: 'link' }))
  },
)

test('a hash-routed app for 0.4.0 can still split the secret off its link, and is told once how to share the route', async () => {
  const { readLink, shareLink, warn } = await load(`/#/board/${A}`)
  expect([A, ''].map((given) => shareLink(readLink(given), A, '').split('#')[1])).toEqual([A, A])
  expect(warn.mock.calls).toEqual([[expect.stringContaining("'#/board/' + secret")]])
})

test("O21: a page reloads if its router reaches another room's link while the room is still opening", async () => {
  const page = await load('/')
  page.route(`/play#${B}`)
  page.pinSecretInUrl(A)
  expect([page.reloads(), page.location.hash]).toEqual([1, `#${B}`])
})

type Page = Awaited<ReturnType<typeof load>>

test.each<[string, number, (page: Page, leave: () => void) => unknown]>([
  ['does nothing', 1, () => {}],
  ['leaves its room', 0, (_, leave) => leave()],
  ['opens that room', 0, (page) => page.pinSecretInUrl(B)],
  ['opens that room by its link and leaves it', 0, (page) => [page.allowSecretInUrl(B)(), page.route(`/over#${B}`)]],
  ['routes back', 0, (page) => page.route(`/#${A}`)],
  ['opens that room and routes back with both open', 0, (page) => [page.pinSecretInUrl(B), page.route(`/#${A}`)]],
])(
  "O21: an app that routes to another room's link and a second later %s is reloaded %i times",
  async (_, reloads, act) => {
    const page = await load('/')
    const leave = page.pinSecretInUrl(A)
    page.route(`/play#${B}`)
    vi.advanceTimersByTime(1_000)
    act(page, leave)
    expect(page.reloads()).toBe(reloads)
  },
)

test('O21: an app may route to a second room that it has already opened with a link', async () => {
  const page = await load('/')
  page.pinSecretInUrl(A)
  page.allowSecretInUrl(B)
  page.route(`/play#${B}`)
  expect([page.reloads(), page.warn.mock.calls]).toEqual([0, []])
})

test('O21: an app that routes to another room whenever it starts is reloaded once, and again only after input', async () => {
  const first = await load('/')
  first.pinSecretInUrl(A)
  first.route(`#${B}`)
  expect(first.reloads()).toBe(1)
  const second = await load(`#${B}`, first.session)
  second.pinSecretInUrl(B)
  second.route(`#${A}`)
  expect(second.reloads()).toBe(0)
  expect(second.warn).toHaveBeenCalledTimes(2)
  second.click()
  second.route('/')
  second.route(`#${A}`)
  expect(second.reloads()).toBe(1)
})

test.each(['#', '#/board/'])(
  'O21: an app that gives a link is warned, and not reloaded, if it ignores another room at %s',
  async (route) => {
    const page = await load(route + A)
    page.onNavigation(() => {})
    page.allowSecretInUrl(A)
    page.route(route + B)
    expect(page.reloads()).toBe(0)
    page.route(route + A)
    page.route(route + B)
    page.allowSecretInUrl(B)
    expect(page.reloads()).toBe(0)
    expect(page.warn.mock.calls).toEqual([[expect.stringContaining('must open that room itself')]])
  },
)
