/** Compares and formats log entries by value, because each node holds its own copies. */
import type { Body, Configuration, Entry } from '../raft/types.ts'
import { hashOfBytes } from './prng.ts'

/** True if the contents are equal. Called for every entry of every node, so it allocates nothing. */
export function isSameEntry(one: Entry, other: Entry): boolean {
  return (
    one === other ||
    (one.index === other.index &&
      one.term === other.term &&
      one.time === other.time &&
      isSameBody(one.body, other.body))
  )
}

function isSameBody(one: Body, other: Body): boolean {
  if (one.type === 'command' && other.type === 'command') {
    const [mine, yours] = [one.command, other.command]
    const { session, seq, settled } = mine.header
    return (
      session === yours.header.session &&
      seq === yours.header.seq &&
      settled === yours.header.settled &&
      isSameBytes(mine.bytes, yours.bytes)
    )
  }
  if (one.type === 'configuration' && other.type === 'configuration') {
    return isSameConfiguration(one.configuration, other.configuration)
  }
  if (one.type === 'noop') return other.type === 'noop'
  return formatBody(one) === formatBody(other)
}

function isSameConfiguration(one: Configuration, other: Configuration): boolean {
  return one === other || formatMembers(one) === formatMembers(other)
}

export function isSameBytes(one: Uint8Array, other: Uint8Array): boolean {
  if (one.length !== other.length) return false
  for (let at = 0; at < one.length; at++) if (one[at] !== other[at]) return false
  return true
}

/** Formats an entry as one readable line. */
export function formatEntry({ term, time, body }: Entry): string {
  return `${term} ${time} ${formatBody(body)}`
}

function formatBody(body: Body): string {
  switch (body.type) {
    case 'noop':
      return 'noop'
    case 'configuration':
      return `configuration ${formatMembers(body.configuration)}`
    case 'command': {
      const { header, bytes } = body.command
      return `command ${header.session}.${header.seq} settled ${header.settled} ${hashOfBytes(bytes)}`
    }
    case 'level':
      return `level ${body.level}`
    case 'checksum':
      return `checksum ${body.index} ${hashOfBytes(body.hash)}`
  }
}

function formatMembers({ voters, learners }: Configuration): string {
  return `${voters.map(({ node }) => node).join()} / ${learners.map(({ node }) => node).join()}`
}
