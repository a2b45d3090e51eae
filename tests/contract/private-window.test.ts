/** The answers of browsers in private windows: Firefox 153 was tested in both kinds, Safari's error is from reports. */
import { expect, test } from 'vitest'
import { isPrivateWindow } from '../../client/tab/browser.ts'

const answering = (getDirectory?: () => Promise<unknown>): StorageManager => ({ getDirectory }) as StorageManager
const refusing = (name: string, message: string): StorageManager =>
  answering(() => Promise.reject(new DOMException(message, name)))

test.each([
  ['an ordinary window', answering(async () => ({})), false],
  ['a browser without files of its own', answering(), false],
  ['a private window of Firefox', refusing('SecurityError', 'Security error when calling GetDirectory'), true],
  [
    'a private window of Safari',
    refusing('UnknownError', 'The operation failed for an unknown transient reason (e.g. out of memory).'),
    true,
  ],
  ['a disk in trouble', refusing('InvalidStateError', 'the disk is gone'), false],
])('detects whether storage belongs to a private window: %s', async (_, storage, is) => {
  expect(await isPrivateWindow(storage)).toBe(is)
})
