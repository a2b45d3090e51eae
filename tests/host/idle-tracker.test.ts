/** Idle tracking: which activity a tab reports, and how it reacts to the activity of its peers. */
import { expect, test } from 'vitest'
import type { Hello } from '../../shared/wire/hello.ts'
import { IdleTracker } from '../../shared/host/idle-tracker.ts'
import type { PeerTab } from '../../shared/host/routes.ts'
import { Routes } from '../../shared/host/routes.ts'
import { Ticks } from '../../shared/host/ticker.ts'
import type { RaftNode } from '../../shared/raft/node.ts'
import { draw } from '../support/cluster.ts'
import { MemoryClock } from '../support/memory-clock.ts'

const LEVELS = { min: 1, max: 1 }
const AFTER = 10_000

/** A tab with one node, which records the tracker's actions. */
class Tab {
  readonly clock = new MemoryClock()
  readonly routes = new Routes()
  readonly did: string[] = []
  node: RaftNode
  readonly idle: IdleTracker

  constructor(node: string) {
    this.node = draw(node, ['A', 'B', 'C'])
    const hosted = (): readonly RaftNode[] => [this.node]
    const transport = { rest: (tabs: readonly string[]) => this.did.push(`rests with ${tabs.join()}`) }
    this.idle = new IdleTracker(
      {
        get hosted() {
          return hosted()
        },
        routes: this.routes,
        options: { clock: this.clock, transport: transport as never, restAfter: AFTER },
        resendHello: () => void this.did.push(`says ${this.idle.activity}`),
      },
      () => this.did.push('rouses'),
    )
  }

  receiveHello(tab: string, activity: Hello['activity']): this {
    const before = this.routes.peer(tab)?.hello
    const who = {
      tab,
      machine: tab,
      person: { id: tab, name: tab },
      build: 'test',
      votes: true,
      cluster: null,
      hosted: [],
      late: false,
    }
    this.routes.hello(tab, { protocol: LEVELS, levels: LEVELS, ...who, activity }, 0)
    this.idle.handleHello(before, (this.routes.peer(tab) as PeerTab).hello)
    return this
  }

  /** Simulates a step of the node. Returns true if the cluster should go idle. */
  step(changes: Partial<RaftNode> = {}): boolean {
    const before = this.node
    this.node = { ...before, ...changes }
    return this.idle.afterStep(before, this.node)
  }

  get done(): readonly string[] {
    return this.did.splice(0)
  }
}

test('K8: a tab reports idle after ten seconds without use, and active immediately on use', async () => {
  const tab = new Tab('B follower t1 |')
  await tab.clock.pass(AFTER - 1)
  expect([tab.idle.activity, ...tab.done]).toEqual(['active'])
  await tab.clock.pass(1)
  expect([tab.idle.activity, ...tab.done]).toEqual(['idle', 'says idle'])
  tab.idle.recordActivity()
  expect(tab.done).toEqual(['rouses', 'says active'])
  await tab.clock.pass(AFTER / 2)
  tab.idle.recordActivity()
  await tab.clock.pass(AFTER / 2)
  expect([tab.idle.activity, ...tab.done]).toEqual(['active'])
})

test('K8: a leader enters idle mode after ten seconds with no user activity in any tab and no log or term change', async () => {
  const tab = new Tab('A leader t1 |').receiveHello('t2', 'active')
  await tab.clock.pass(AFTER)
  expect(tab.step()).toBe(false)
  tab.receiveHello('t2', 'idle').receiveHello('old', undefined)
  expect(tab.step()).toBe(true)
  expect(tab.step()).toBe(false)
  expect(new Tab('B follower t1 |').step()).toBe(false)
  const busy = new Tab('A leader t1 |')
  await busy.clock.pass(AFTER - 1)
  busy.step({ currentTerm: 2 })
  await busy.clock.pass(AFTER - 1)
  expect(busy.step()).toBe(false)
  await busy.clock.pass(1)
  expect(busy.step()).toBe(true)
})

test('K8: a tab leaves idle mode when a peer becomes active or leaves idle mode', async () => {
  const tab = new Tab('B follower t1 |').receiveHello('t2', 'idle').receiveHello('t3', 'resting')
  await tab.clock.pass(AFTER)
  tab.step({ rests: true })
  expect(tab.done).toEqual(['says idle', 'says resting', 'rests with t3'])
  tab.receiveHello('t2', 'resting')
  expect(tab.done).toEqual(['rests with t2,t3'])
  tab.receiveHello('t3', 'idle')
  expect(tab.done).toEqual(['rouses', 'rests with t2'])
  tab.receiveHello('t2', 'active')
  expect(tab.done).toEqual(['rouses', 'rests with '])
})

test('K8: an active tab wakes its node at once if an idle announcement crossed its activity', () => {
  const tab = new Tab('B follower t1 |')
  tab.step({ rests: true })
  expect([tab.idle.activity, ...tab.done]).toEqual(['active', 'rouses'])
})

test('K8 E30: a node that has been leaderless for ten seconds returns to idle mode after waking, and wakes when a new tab connects', async () => {
  const tab = new Tab('B follower t1 |')
  await tab.clock.pass(AFTER)
  expect([tab.step(), tab.step({ rests: true }), ...tab.done]).toEqual([true, false, 'says idle', 'says resting'])
  await tab.clock.pass(20_000)
  expect(tab.step({ rests: false })).toBe(true)
  tab.step({ rests: true })
  tab.did.length = 0
  tab.receiveHello('t2', 'idle')
  expect(tab.done).toEqual(['rouses'])
})

test('K8: periodic timers slow down in idle mode, and resume their interval as soon as it ends', async () => {
  const clock = new MemoryClock()
  const ticks = new Ticks(clock)
  const calls: number[] = []
  const end = ticks.every(250, () => calls.push(clock.now()))
  await clock.pass(500)
  ticks.setIdle(true)
  await clock.pass(12_250)
  ticks.setIdle(false)
  await clock.pass(500)
  end()
  await clock.pass(10_000)
  expect(calls).toEqual([250, 500, 750, 5_000, 10_000, 13_000, 13_250])
})
