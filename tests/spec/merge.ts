/** Merges the records of several tabs into one order in which every message is sent before it is received. */
import type { Observation } from './observation.ts'
import { messageKey } from './state.ts'

export interface TimedObservation {
  /** In milliseconds, by clocks that nearly agree. Used only if causality does not decide. */
  readonly at: number
  readonly observation: Observation
}

/** A causal dependency: a message or command, and the node that must have sent it earlier. */
interface Need {
  readonly from: string
  readonly what: string
}

interface Event extends TimedObservation {
  readonly incarnationKey: string
  readonly needs: readonly Need[]
  readonly gives: readonly string[]
}

/**
 * Records end at different times. A message received later than this margin before the end of its sender's record may
 * be missing from it.
 */
const SLACK_MS = 100

/**
 * A record is truncated where it depends on messages sent after the end of the sender's record. If no event has its
 * dependencies met, the earliest one is emitted anyway, and the checker reports what is missing.
 */
export function merge(streams: readonly (readonly TimedObservation[])[]): readonly Observation[] {
  const queues = streams.map((stream) => eventsOf(stream).toReversed())
  const ends = endsOf(streams)
  const open = new Map<string, number>()
  for (const { incarnationKey } of queues.flat()) open.set(incarnationKey, (open.get(incarnationKey) ?? 0) + 1)
  const given = new Set<string>()
  const isEnabled = ({ observation, needs }: Event): boolean =>
    needs.every(({ what }) => given.has(what)) &&
    (observation.type !== 'started' || !isAnyOpen(open, observation.node, observation.incarnation))
  const isBeyondItsEnd = ({ needs, at }: Event): boolean =>
    needs.some(({ from, what }) => !given.has(what) && at > (ends.get(from) ?? Infinity) - SLACK_MS)
  const merged: Observation[] = []
  for (;;) {
    const heads = queues.flatMap((queue) => (queue.length > 0 ? [{ queue, event: queue.at(-1)! }] : []))
    if (heads.length === 0) return merged
    const enabled = heads.filter(({ event }) => isEnabled(event))
    const cut = enabled.length > 0 ? [] : heads.filter(({ event }) => isBeyondItsEnd(event))
    for (const { queue, event } of cut) {
      for (const { incarnationKey, observation } of queue.splice(0)) {
        open.set(incarnationKey, open.get(incarnationKey)! - 1)
        ends.set(observation.node, event.at)
      }
    }
    if (cut.length > 0) continue
    const [{ queue, event }] = (enabled.length > 0 ? enabled : heads).toSorted((a, b) => a.event.at - b.event.at) as [
      (typeof heads)[number],
    ]
    queue.pop()
    open.set(event.incarnationKey, open.get(event.incarnationKey)! - 1)
    for (const provided of event.gives) given.add(provided)
    merged.push(event.observation)
  }
}

/** When the record of each node ends. */
function endsOf(streams: readonly (readonly TimedObservation[])[]): Map<string, number> {
  const ends = new Map<string, number>()
  for (const { at, observation } of streams.flat()) {
    ends.set(observation.node, Math.max(ends.get(observation.node) ?? at, at))
  }
  return ends
}

/** True if events of an earlier incarnation of the node are still unmerged. */
function isAnyOpen(open: ReadonlyMap<string, number>, node: string, incarnation: number): boolean {
  return [...open].some(([incarnationKey, count]) => {
    const [of, which] = incarnationKey.split(' ')
    return of === node && Number(which) < incarnation && count > 0
  })
}

function eventsOf(stream: readonly TimedObservation[]): readonly Event[] {
  const incarnations = new Map<string, number>()
  return stream.map((seen) => {
    const { observation } = seen
    if (observation.type === 'started') incarnations.set(observation.node, observation.incarnation)
    const own = new Set(givenBy(observation))
    const needs = neededBy(observation).filter(({ what }) => !own.has(what))
    return {
      ...seen,
      incarnationKey: `${observation.node} ${incarnations.get(observation.node)}`,
      needs,
      gives: [...own],
    }
  })
}

function neededBy(observation: Observation): readonly Need[] {
  if (observation.type !== 'stepped') return []
  return observation.inputs.flatMap((input) => {
    if (input.type !== 'message' || input.message.type === 'ProposeRefused') return []
    const { message } = input
    const whats =
      message.type === 'Propose' ? message.commands.map((command) => `command ${command}`) : [messageKey(message)]
    return whats.map((what) => ({ from: message.from, what }))
  })
}

function givenBy(observation: Observation): readonly string[] {
  switch (observation.type) {
    case 'stepped': {
      const commands = observation.inputs.flatMap((input) => (input.type === 'proposal' ? input.commands : []))
      const sent = observation.sent.flatMap(({ message, after }) => (after === null ? [messageKey(message)] : []))
      return [...commands.map((command) => `command ${command}`), ...sent]
    }
    case 'saved':
      return observation.sent.map(messageKey)
    case 'left':
      return observation.said.map(messageKey)
    case 'started':
    case 'stopped':
      return []
  }
}
