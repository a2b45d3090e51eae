import { describe, expect, test } from 'vitest'
import { Reads } from '../../shared/host/reads.ts'
import type { ReadingNode } from '../../shared/host/reads.ts'
import { TIMES } from '../../shared/limits.ts'
import { draw } from '../support/cluster-diagram.ts'
import { MemoryClock } from '../support/memory-clock.ts'

class Fixture implements ReadingNode {
  readonly clock = new MemoryClock()
  readonly asked: number[][] = []
  incarnation = 1
  node = draw('A follower t1  1 |', ['A', 'L', 'M'])
  lastApplied = 1
  readonly reads = new Reads(this.clock, () => this.lastApplied)
  readonly seen: string[] = []

  deliver(inputs: readonly { readonly id: number }[]): void {
    this.asked.push(inputs.map(({ id }) => id))
  }

  read(name: string): void {
    void this.reads.linearizable(() => this.lastApplied).then((at) => this.seen.push(`${name} at ${at}`))
  }

  follow(leader: string | null, term = 1): this {
    this.node = { ...this.node, currentTerm: term, role: { ...this.node.role, leader } as typeof this.node.role }
    this.reads.ask(this)
    return this
  }

  async answered(id: number, index: number): Promise<readonly string[]> {
    this.reads.handleOutput({ answer: [{ id, index }], unanswered: [] })
    await Promise.resolve()
    return this.seen
  }
}

const FIRST = 2 ** 28 + 1

describe('Reads', () => {
  test('Q6: batches reads made together into one ReadIndex request, and later reads into another', async () => {
    const fixture = new Fixture()
    fixture.read('one')
    fixture.read('two')
    fixture.follow('L')
    fixture.read('three')
    fixture.follow('L').follow('L')
    expect(fixture.asked).toEqual([[FIRST], [FIRST + 1]])
    expect(await fixture.answered(FIRST, 1)).toEqual(['one at 1', 'two at 1'])
    expect((await fixture.answered(FIRST, 1)).length, 'a duplicate reply is ignored').toBe(2)
    fixture.lastApplied = 5
    expect((await fixture.answered(FIRST + 1, 4)).at(-1)).toBe('three at 5')
  })

  test('C9: a read waits for a leader, and is resent at once to a new leader or in a new term', () => {
    const fixture = new Fixture()
    fixture.read('one')
    expect(fixture.follow(null).asked).toEqual([])
    fixture.follow('L').follow(null).follow('M', 2).follow('M', 3)
    expect(fixture.asked, 'a retry keeps its read id').toEqual([[FIRST], [FIRST], [FIRST]])
  })

  test('C9: retries a read after two seconds, after reconnecting, and one heartbeat after a refusal', async () => {
    const fixture = new Fixture()
    fixture.read('one')
    fixture.follow('L')
    await fixture.clock.pass(TIMES.resend - 1)
    expect(fixture.asked.length).toBe(1)
    await fixture.clock.pass(1)
    expect(fixture.asked.length).toBe(2)
    fixture.reads.resend()
    expect(fixture.follow('L').asked.length).toBe(3)
    fixture.reads.handleOutput({ answer: [], unanswered: [FIRST, 99] })
    expect(fixture.follow('L').asked.length).toBe(3)
    await fixture.clock.pass(TIMES.heartbeat)
    expect(fixture.asked.length).toBe(4)
    expect(await fixture.answered(FIRST, 1)).toEqual(['one at 1'])
    await fixture.clock.pass(10_000)
    expect(fixture.asked.length, 'no retry after the answer').toBe(4)
  })

  test('C9: retries a read when its timer fires, even if rounding makes the interval look too short', () => {
    const fixture = new Fixture()
    fixture.clock.jump(16_357.1)
    expect(fixture.clock.now() + TIMES.resend - fixture.clock.now()).toBeLessThan(TIMES.resend)
    fixture.read('one')
    fixture.follow('L')
    fixture.clock.jump(TIMES.resend)
    expect(fixture.follow('L').asked.length).toBe(2)
  })

  test('Q6: a later incarnation never reuses a read id', () => {
    const fixture = new Fixture()
    fixture.read('one')
    fixture.follow('L')
    const later = new Fixture()
    later.incarnation = 2
    later.read('one')
    later.follow('L')
    expect(later.asked).toEqual([[2 * 2 ** 28 + 1]])
    expect(fixture.asked).toEqual([[FIRST]])
  })

  test('Q5: a read is not answered while the replica is behind its read index', async () => {
    const fixture = new Fixture()
    fixture.read('one')
    fixture.follow('L')
    expect(await fixture.answered(FIRST, 2)).toEqual([])
    fixture.lastApplied = 2
    expect(await fixture.answered(FIRST, 2)).toEqual(['one at 2'])
  })
})
