/** The real BroadcastChannel, which Node has as well. */
import { afterEach, expect, test } from 'vitest'
import { openNear } from '../../client/network/broadcast-channel.ts'
import type { LocalChannel } from '../../shared/mesh/types.ts'

const open: LocalChannel[] = []
afterEach(() => {
  for (const near of open.splice(0)) near.close()
})

function tab(room: string, name: string): { readonly near: LocalChannel; readonly told: readonly string[] } {
  const told: string[] = []
  const near = openNear(room, name, {
    here: (other) => told.push(`here ${other}`),
    arrived: (from, piece) => told.push(`${from} says ${new TextDecoder().decode(piece)}`),
  })
  open.push(near)
  return { near, told }
}

test('tabs of one list in one browser find each other, and what one says to another no third hears', async () => {
  const [a, b, c, elsewhere] = [tab('one', 'a'), tab('one', 'b'), tab('one', 'c'), tab('two', 'd')]
  a.near.call(null)
  await expect.poll(() => a.told.toSorted()).toEqual(['here b', 'here c'])
  a.near.send('b', new TextEncoder().encode('hello'))
  a.near.send('c', new TextEncoder().encode('and you'))
  await expect.poll(() => c.told).toEqual(['here a', 'a says and you'])
  expect(b.told).toEqual(['here a', 'a says hello'])
  expect(elsewhere.told).toEqual([])
})

test('frames of another build on the channel are ignored', async () => {
  const a = tab('three', 'a')
  const other = new BroadcastChannel('flotilla:room:three')
  const notes = [null, 'x', {}, { from: 1, to: null, isAnswer: false, piece: null }, { from: 'b', to: 'a', isAnswer: true, piece: null }]
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel reaches its own origin only
  for (const note of notes) other.postMessage(note)
  await expect.poll(() => a.told).toEqual(['here b'])
  other.close()
})
