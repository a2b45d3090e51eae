/** The download of an encrypted log without its lock, beside a cached copy. */
import { randomBytes } from 'node:crypto'
import { expect, test } from 'vitest'
import { peekDownload } from '../../shared/keeper/encrypted/peek-download.ts'

const LOG = new Uint8Array(randomBytes(100_000))

test.each([
  ['all of the log', LOG, 16],
  ['its beginning', LOG.subarray(0, 30_000), 70_016],
  ['nothing', new Uint8Array(), 100_000],
  ['a log that a checkpoint has replaced', new Uint8Array(randomBytes(99_000)), 101_016],
  ['more than a restored server has', Uint8Array.from([...LOG, ...randomBytes(50)]), 100_000],
])('K15: a reader that has cached %s gets the log, and downloads only what it needs', async (_, cached, expected) => {
  let downloaded = 0
  const log = await peekDownload(async (offset, length) => {
    const bytes = LOG.subarray(offset, offset + length)
    downloaded += bytes.length
    return { generation: 0, size: LOG.length, bytes }
  }, cached)
  expect(Buffer.from(log as Uint8Array).equals(LOG)).toBe(true)
  expect(downloaded).toBe(expected)
})
