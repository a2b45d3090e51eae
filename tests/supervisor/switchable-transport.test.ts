import { expect, test } from 'vitest'
import type { Transport, TransportListener } from '../../shared/host/ports.ts'
import { SwitchableTransport } from '../../shared/supervisor/switchable-transport.ts'

test('replays the connected peers and their last HELLOs to a new listener, and stops calling the old one', async () => {
  let inner!: TransportListener
  const calls: string[] = []
  const transport: Transport = {
    listen: (listener) => (inner = listener),
    setHello: () => calls.push('hello'),
    send: (tab) => calls.push(`send ${tab}`),
    farewell: () => calls.push('farewell'),
    refuse: (tab) => calls.push(`refuse ${tab}`),
    cut: () => calls.push('cut'),
    heal: () => calls.push('heal'),
    rest: (tabs) => calls.push(`rest with ${tabs.length}`),
    close: () => calls.push('close'),
  }
  const events: string[] = []
  const listener = (name: string): TransportListener => ({
    up: (tab, [byte]) => events.push(`${name}: ${tab} up ${byte}`),
    hello: (tab, [byte]) => events.push(`${name}: ${tab} says ${byte}`),
    down: (tab) => events.push(`${name}: ${tab} down`),
    message: (tab) => events.push(`${name}: message of ${tab}`),
    refused: (tab) => events.push(`${name}: refused by ${tab}`),
    signaling: (state) => events.push(`${name}: signaling ${state}`),
    left: (tab) => events.push(`${name}: ${tab} left`),
  })
  const links = new SwitchableTransport(transport)
  links.listen(listener('one'))
  for (const tab of ['a', 'b', 'c', 'd']) inner.up(tab, Uint8Array.of(1))
  inner.hello('a', Uint8Array.of(2))
  inner.down('b')
  inner.refused('c', 'why')
  links.refuse('d', 'why')
  inner.signaling('up')
  events.length = 0
  links.listen(listener('two'))
  expect(events).toEqual([])
  await Promise.resolve()
  expect(events).toEqual(['two: signaling up', 'two: a up 2'])
  inner.message('a', Uint8Array.of())
  inner.left('a')
  expect(events.slice(2)).toEqual(['two: message of a', 'two: a left'])
  links.setHello(Uint8Array.of())
  links.send('a', Uint8Array.of())
  links.cut([])
  links.heal()
  links.rest(['a'])
  links.farewell([])
  links.close()
  // A page that is too old for one cluster of the list is too old for all, and must keep asking for a reload.
  inner.refused('e', 'protocol')
  events.length = 0
  links.listen(listener('three'))
  await Promise.resolve()
  expect(events).toEqual(['three: signaling up', 'three: refused by e', 'three: a up 2'])
  expect(calls.splice(-1)).toEqual(['rest with 0'])
  expect(calls).toEqual([
    'refuse d',
    'rest with 0',
    'hello',
    'send a',
    'cut',
    'heal',
    'rest with 1',
    'farewell',
    'close',
  ])
})
