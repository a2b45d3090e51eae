/** Tests which dates count as completion dates. */
import { expect, test } from 'vitest'
import { DONE_VALUE, isDate, isPlaceholderDate } from '../../client/text/done-words.ts'

const readings = (value: string): readonly boolean[] => [
  isPlaceholderDate(value),
  isDate(value),
  DONE_VALUE.test(value),
]

test.each([
  '0001-01-01T00:00:00Z',
  '0000-00-00 00:00:00',
  '00.00.00',
  '1/1/0001 12:00:00 AM',
  '1970-01-01T01:00:00+01:00',
  '12/31/1969 19:00',
  'Thu, 01 Jan 1970 00:00:00 GMT',
  'Jan 1, 1970',
  '30.12.1899',
  '1/1/4501',
  '9999-12-31',
  'NULL',
])('the placeholder %s is not a completion date', (value) => expect(readings(value)).toEqual([true, false, false]))

test.each([
  '2026-01-01T00:00:00.0001Z',
  '01.01.2026',
  '1/1/26',
  'Dec 20, 2026 at 10:00',
  '20-Dec-26',
  '2026-03-01 1900',
])('%s is a completion date', (value) => expect(readings(value)).toEqual([false, true, true]))
