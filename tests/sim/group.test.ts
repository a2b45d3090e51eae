import { expect, test } from 'vitest'
import { AIMS } from './group/measure.ts'
import { arriveAndEdit } from './group/scenarios.ts'

test('N18: ten devices without direct links have a list and can edit it within two seconds of virtual time', async () => {
  const { wait, firstEdit } = await arriveAndEdit({ app: 'list', size: 10, blocked: 'all' })
  expect(wait).toBeLessThanOrEqual(AIMS.wait)
  expect(firstEdit).toBeLessThanOrEqual(AIMS.firstEdit)
})
