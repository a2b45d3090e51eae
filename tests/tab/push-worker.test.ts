/** Runs the push worker with stand-ins for its registration, since no test browser lets a script tap a notification. */
import { afterAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest'

const SCOPE = 'https://lists.example.org/flotilla-push/room/'
const TARGET = { link: 'https://lists.example.org/#secret', icon: 'https://lists.example.org/icon.png' }

let shown: { title: string; body: string; icon?: string; silent?: boolean; close(): void }[]
let opened: string[]
let locks: string[]
const worker = new EventTarget()

/** An IndexedDB request that succeeds. */
function succeeding(result: unknown) {
  const request = Object.assign(new EventTarget(), { result })
  setTimeout(() => request.dispatchEvent(new Event('success')))
  return request
}

async function dispatch(type: string, fields: object): Promise<void> {
  let handled: Promise<unknown> | undefined
  worker.dispatchEvent(
    Object.assign(new Event(type), fields, { waitUntil: (one: Promise<unknown>) => (handled = one) }),
  )
  await handled
}
const push = (text: string) => dispatch('push', { data: { json: () => JSON.parse(text) } })
const add = (by: string, items: string[], count = items.length) =>
  push(JSON.stringify({ version: 1, title: 'Groceries', body: '', added: { by, items, count } }))
const texts = () => shown.map(({ title, body }) => `${title} | ${body}`)

beforeEach(async () => {
  ;[shown, opened, locks] = [[], [], []]
  const registration = {
    scope: SCOPE,
    getNotifications: async () => [...shown],
    showNotification: async (title: string, options: { body: string }) =>
      void shown.push({ title, ...options, close: () => shown.shift() }),
  }
  const clients = {
    matchAll: async () => ['a', 'b'].map((id) => ({ id, focus: async () => opened.push(`tab ${id}`) })),
    openWindow: async (url: string) => opened.push(url),
  }
  const records = { get: (scope: string) => succeeding(scope === SCOPE ? TARGET : undefined) }
  const database = { transaction: () => ({ objectStore: () => records }), close() {} }
  vi.stubGlobal('self', Object.assign(worker, { registration, clients }))
  vi.stubGlobal('location', new URL(SCOPE))
  vi.stubGlobal('indexedDB', { open: () => succeeding(database) })
  vi.stubGlobal('navigator', { locks: { query: async () => ({ held: locks.map((name) => ({ name })) }) } })
  const file = '../../client/push-worker.ts'
  await import(file)
})

afterAll(() => void vi.unstubAllGlobals())

test('K17c: messages that arrive together accumulate in one notification, with the newest author first', async () => {
  await Promise.all([add('Ben', ['milk']), add('Chi', ['tea']), add('Ben', ['eggs', 'jam', 'rye'], 5)])
  expect(texts()).toEqual(['Groceries | Ben: milk, eggs, jam, +3\nChi: tea'])
})

test('K17c: the worker extends the newest notification if the browser closes none and lists the newest first', async () => {
  for (const item of ['milk', 'eggs', 'jam', 'oats']) {
    await add('Ben', [item])
    shown.unshift({ ...shown.pop()!, close() {} })
  }
  expect(texts()[0]).toBe('Groceries | Ben: milk, eggs, jam, +1')
})

test('K17c: messages of one author make a sound every 30 seconds at most, and those of others always do', async () => {
  vi.useFakeTimers({ toFake: ['Date'] })
  onTestFinished(() => void vi.useRealTimers())
  const sounds = []
  for (const by of ['Ben', 'Ben', 'Ben', 'Ben', 'Chi', 'Ben']) {
    await add(by, ['milk'])
    sounds.push(shown[0]!.silent !== true)
    vi.setSystemTime(Date.now() + 11_000)
  }
  expect(sounds).toEqual([true, false, false, true, true, false])
})

test.each([
  ['no JSON', 'lists.example.org | '],
  ['null', 'lists.example.org | '],
  ['{"version":1,"title":{},"body":1,"added":{"by":"Ben","items":"x","count":1}}', 'lists.example.org | '],
  ['{"version":2,"title":"New","body":"format","added":{"by":"Ben","items":[],"count":1}}', 'New | format'],
])('K17c: the worker shows a notification even for the message %s', async (message, text) => {
  await push(message)
  expect(texts()).toEqual([text])
})

test('K17c: a tap focuses the tab that has the list, or opens the stored link, whatever the message says', async () => {
  const other = 'https://example.net/'
  await push(
    JSON.stringify({ version: 1, title: 'Hi', body: other, link: other, icon: other, data: other, navigate: other }),
  )
  expect(JSON.stringify({ ...shown[0], body: '' })).not.toContain(other)
  await dispatch('notificationclick', { notification: { ...shown[0], data: other } })
  locks = [`${SCOPE} b`, 'https://lists.example.org/flotilla-push/another/ a']
  await dispatch('notificationclick', { notification: { close() {} } })
  expect([opened, shown]).toEqual([[TARGET.link, 'tab b'], []])
})
