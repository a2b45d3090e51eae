/** Which frames are stored, and what they give way to. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { inheritSettings } from '../../client/state/inherit-settings.ts'
import { digestOf, forgetOutdatedFrame, frameOf, storedFrames, storeFrame } from '../../client/storage/frames.ts'
import { UnloadOutbox } from '../../client/storage/unload-outbox.ts'
import { keyOf, pruneFrames, tryWrite } from '../../client/storage/web-storage.ts'
import { fakeStorage } from '../support/fake-storage.ts'

const QUOTA = 10_000
const LIST = { name: 'Groceries', items: [{ text: 'Milk', done: false }] }

function store(secret: string, html = ''): void {
  vi.advanceTimersByTime(1)
  storeFrame(secret, { room: secret, stamp: '', digest: digestOf(LIST), css: '', screens: { '': html } })
}

const rooms = () => storedFrames().map(([, frame]) => frame?.room)

beforeEach(() => {
  const stored = fakeStorage()
  Reflect.set(Object.getPrototypeOf(stored) as object, 'setItem', (key: string, value: string) => {
    if (Object.values({ ...stored, [key]: value }).join('').length > QUOTA) throw new Error('full')
    stored[key] = value
  })
  vi.useFakeTimers().stubGlobal('localStorage', stored).stubGlobal('sessionStorage', fakeStorage())
})
afterEach(() => void vi.useRealTimers().unstubAllGlobals())

test('K70: only the four lists that were shown last have a frame', () => {
  for (const secret of 'abcdae') store(secret)
  expect(rooms()).toEqual(['c', 'd', 'a', 'e'])
})

test('K70: a list does not get the frame of another one with the same key', () => {
  const secrets = new Map<string, string>()
  let [count, secret] = [0, '']
  while (!secrets.has(keyOf(`#${secret}`))) {
    secrets.set(keyOf(`#${secret}`), secret)
    secret = Math.sin(++count).toString(36)
  }
  store(secret)
  expect(frameOf(secret)).toBeDefined()
  expect(frameOf(secrets.get(keyOf(`#${secret}`))!)).toBeUndefined()
})

test('K70: frames give way to a text that does not fit beside them', () => {
  store('a', 'x'.repeat(QUOTA / 2))
  expect(tryWrite('localStorage', 'flotilla:refused:a', 'x'.repeat(QUOTA - 1))).toBe(true)
  store('b')
  expect(Object.keys(localStorage)).toEqual(['flotilla:refused:a'])
})

test('K70: frames give way to the commands of a closing page', () => {
  store('a', 'x'.repeat(QUOTA / 2))
  const page = new EventTarget()
  const outbox = new UnloadOutbox(page, localStorage)
  outbox.track('room', 'session', 1, new Uint8Array(QUOTA - 1))
  page.dispatchEvent(new Event('pagehide'))
  expect(outbox.of('room')).toHaveLength(1)
})

test('K70: a frame is deleted once its list has changed, and not before', () => {
  store('a')
  forgetOutdatedFrame('a', structuredClone(LIST))
  expect(rooms()).toEqual(['a'])
  forgetOutdatedFrame('a', { ...LIST, items: [{ text: 'Milk', done: true }] })
  expect(rooms()).toEqual([])
})

test('K70: a frame does not follow its list to a new link, and does not outlast its list', () => {
  for (const secret of 'abc') store(secret)
  inheritSettings({ room: 'a', secret: 'a' }, { room: 'new', secret: 'new' }, 'all')
  expect(rooms()).toEqual(['b', 'c'])
  pruneFrames([{ secret: 'c' }])
  expect(rooms()).toEqual(['c'])
})
