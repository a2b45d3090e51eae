/** Two devices without a keeper. Firefox hides a tab some tens of milliseconds before it closes it. */
import { describe, expect, test } from 'vitest'
import { SlowLine, type SlowLineOptions } from './slow-line/slow-line.ts'

const DELAYS = [0, 25, 60, 100, 150, 200, 250]

describe.each<Omit<SlowLineOptions, 'bandwidth'>>([
  { app: 'unkept list', isDirect: true },
  { app: 'unkept list', isDirect: false },
  { app: 'unkept room', isDirect: true },
  { app: 'unkept room', isDirect: false },
])('$app, with direct links: $isDirect', (kind) => {
  async function hideLeader(seed: number) {
    const line = await SlowLine.create({ ...kind, bandwidth: Infinity, others: 2, seed }, 1)
    const [leader, other] = [line.first, line.others[0]!]
    await line.edit(leader, leader.items)
    await line.app.wait(500)
    expect(leader.host!.main!.role.name).toBe('leader')
    expect(leader.host!.main!.configurations.at(-1)!.configuration.voters).toHaveLength(2)
    leader.tab.setHidden(true)
    return { line, leader, other }
  }

  test.each(DELAYS)(
    'L7 L13b: the other device goes on if the leader closes %i ms after it was hidden',
    async (delay) => {
      const { line, leader, other } = await hideLeader(1 + delay)
      await line.app.wait(delay)
      leader.tab.close()
      expect(await line.edit(other, other.items)).toBeLessThan(1_000)
    },
  )

  test('L13: a leader that stays hidden hands over within a second', async () => {
    const { line, other } = await hideLeader(1)
    expect(await line.until(() => other.host!.main!.role.name === 'leader')).toBeLessThan(1_000)
  })
})
