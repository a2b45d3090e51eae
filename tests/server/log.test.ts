import { expect, test } from 'vitest'
import { reasonOf } from '../../server/log.ts'

test("the reason for an untrusted certificate leaves out Node's advice of a flag that flotilla refuses", () => {
  const advice = '; if the root CA is installed locally, try running Node.js with --use-system-ca'
  expect(reasonOf(new Error(`self-signed certificate${advice}`))).toBe('self-signed certificate')
})
