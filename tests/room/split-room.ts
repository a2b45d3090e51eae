/** An auction whose room has split: Ben is cut off and has forced a cluster of his own. */
import { expect } from 'vitest'
import type { Context, Person } from '../../shared/room/rules.ts'
import { Machine } from '../supervisor/machine.ts'
import { Rooms, type RoomTab } from './rooms.ts'

export const HISTORY_LENGTH = 20

const START = {
  best: 0,
  endsAt: null as number | null,
  /** Each price with a random receipt number. */
  sold: [] as (readonly [number, number])[],
  notes: [] as string[],
  catalogue: [] as string[],
  visitors: [] as unknown[],
  ticksLeft: 0,
  nextTick: null as number | null,
}
type Auction = typeof START

const commands = {
  bid(state: Auction, amount: number, { now }: Context): void {
    if (amount <= state.best) throw new Error('Too low.')
    ;[state.best, state.endsAt] = [amount, now + 100]
  },
  close(state: Auction): void {
    state.sold.push([state.best, Math.random()])
    ;[state.best, state.endsAt] = [0, null]
  },
  look: (state: Auction, _: unknown, { now }: Context): number => (state.endsAt ?? now) - now,
  note: (state: Auction, text: string): void => void state.notes.push(text),
  print: (state: Auction, length: number): void => void state.catalogue.push(String(Math.random()).padEnd(length)),
  read: (state: Auction): void => void state.notes.push(`read ${state.catalogue.length}`),
  tick(state: Auction, count: number | undefined, { now }: Context): void {
    state.ticksLeft = count ?? state.ticksLeft - 1
    state.nextTick = state.ticksLeft > 0 ? now + 50 : null
  },
}
const timers = { close: (state: Auction) => state.endsAt, tick: (state: Auction) => state.nextTick }
const upgrade = (state: Auction): void => void state.notes.push('upgraded')

export function onPeople(state: Auction, people: readonly Person[]): void {
  for (const { name } of people) if (name !== undefined && !state.visitors.includes(name)) state.visitors.push(name)
}

export const stateOf = (tab: RoomTab): Auction => tab.replica.agreed as Auction

export interface SplitRoom {
  readonly rooms: Rooms
  readonly ann: RoomTab
  readonly ben: RoomTab
}

export function beginAuction(more: { readonly onPeople?: typeof onPeople } = {}): Promise<Rooms> {
  // Like a real id, this one leaves space for lower ones.
  return Rooms.begin(
    START,
    { commands, timers, upgrade, ...more },
    { cluster: '8'.padEnd(32, '0'), historyLength: HISTORY_LENGTH },
  )
}

/** Ben's cluster has the lower id, so Ann's side joins it when they meet. */
export async function split(rooms: Rooms, before?: (ann: RoomTab) => Promise<unknown>): Promise<SplitRoom> {
  const [ann, ben] = [await rooms.tab(rooms.first, 'ann'), await rooms.tab(new Machine(), 'ben')]
  await rooms.until(() => ben.status.voters.length === 2 && ann.status.role === 'leader')
  await before?.(ann)
  ben.host.options.transport.cut(['ann', 'ann2', 'cleo'])
  await rooms.until(() => ben.canForceNewCluster)
  await ben.forceNewCluster()
  await rooms.until(() => ben.status.role === 'leader' && ann.status.voters.length === 1)
  return { rooms, ann, ben }
}

/** Sells a lot for each amount, and returns all sales. */
export async function sell(rooms: Rooms, tab: RoomTab, ...amounts: readonly number[]): Promise<Auction['sold']> {
  for (const amount of amounts) {
    await rooms.submitAndWait(tab, 'bid', amount)
    await rooms.until(() => stateOf(tab).best === 0)
  }
  return stateOf(tab).sold
}

/** Reconnects the tabs, and returns the state on which they agree. */
export async function meet(rooms: Rooms, first: RoomTab, ...others: readonly RoomTab[]): Promise<Auction> {
  const tabs = [first, ...others]
  for (const tab of tabs) tab.host.options.transport.heal()
  const isWithFirst = ({ host, replica }: RoomTab): boolean =>
    host.cluster === first.host.cluster && replica.lastApplied === first.replica.lastApplied
  await rooms.until(() => tabs.every((tab) => isWithFirst(tab) && tab.isReconciled && tab.proposals.count === 0))
  for (const { replica } of others) expect(replica.stateHash()).toEqual(first.replica.stateHash())
  return stateOf(first)
}
