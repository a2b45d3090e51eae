/** Tests the same-browser channel with Node's real BroadcastChannel. */
import { afterEach, expect, test } from 'vitest'
import { openLocalChannel } from '../../client/network/broadcast-channel.ts'
import type { LocalChannel } from '../../shared/mesh/types.ts'

const open: LocalChannel[] = []
afterEach(() => {
  for (const channel of open.splice(0)) channel.close()
})

function tab(room: string, name: string): { readonly near: LocalChannel; readonly events: readonly string[] } {
  const events: string[] = []
  const channel = openLocalChannel(room, name, {
    here: (other) => events.push(`here ${other}`),
    arrived: (from, fragment) => events.push(`${from} says ${new TextDecoder().decode(fragment)}`),
  })!
  open.push(channel)
  return { near: channel, events }
}

test('tabs of one room discover each other over BroadcastChannel, and only the addressee receives a fragment', async () => {
  const [a, b, c, elsewhere] = [tab('one', 'a'), tab('one', 'b'), tab('one', 'c'), tab('two', 'd')]
  a.near.probe(null)
  await expect.poll(() => a.events.toSorted()).toEqual(['here b', 'here c'])
  a.near.send('b', new TextEncoder().encode('hello'))
  a.near.send('c', new TextEncoder().encode('and you'))
  await expect.poll(() => c.events).toEqual(['here a', 'a says and you'])
  expect(b.events).toEqual(['here a', 'a says hello'])
  expect(elsewhere.events).toEqual([])
})

test('malformed BroadcastChannel messages from another build are ignored', async () => {
  const a = tab('three', 'a')
  const other = new BroadcastChannel('flotilla:room:three')
  const messages = [
    null,
    'x',
    {},
    { from: 1, to: null, isAnswer: false, piece: null },
    { from: 'b', to: 'a', isAnswer: true, piece: null },
  ]
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a BroadcastChannel has no target origin
  for (const message of messages) other.postMessage(message)
  await expect.poll(() => a.events).toEqual(['here b'])
  other.close()
})
