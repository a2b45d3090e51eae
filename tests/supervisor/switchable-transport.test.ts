import { expect, test } from 'vitest'
import type { Transport, TransportListener } from '../../shared/host/ports.ts'
import { SwitchableTransport } from '../../shared/supervisor/switchable-transport.ts'

test('a new listener learns which links are up and what was said there last, and the old one hears nothing more', async () => {
  let heard!: TransportListener
  const done: string[] = []
  const transport: Transport = {
    listen: (listener) => (heard = listener),
    setHello: () => done.push('hello'),
    send: (tab) => done.push(`send ${tab}`),
    farewell: () => done.push('farewell'),
    refuse: (tab) => done.push(`refuse ${tab}`),
    cut: () => done.push('cut'),
    heal: () => done.push('heal'),
    rest: (tabs) => done.push(`rest with ${tabs.length}`),
    close: () => done.push('close'),
  }
  const told: string[] = []
  const listener = (name: string): TransportListener => ({
    up: (tab, [byte]) => told.push(`${name}: ${tab} up ${byte}`),
    hello: (tab, [byte]) => told.push(`${name}: ${tab} says ${byte}`),
    down: (tab) => told.push(`${name}: ${tab} down`),
    message: (tab) => told.push(`${name}: message of ${tab}`),
    refused: (tab) => told.push(`${name}: refused by ${tab}`),
    signaling: (state) => told.push(`${name}: signaling ${state}`),
    left: (tab) => told.push(`${name}: ${tab} left`),
  })
  const links = new SwitchableTransport(transport)
  links.listen(listener('one'))
  for (const tab of ['a', 'b', 'c', 'd']) heard.up(tab, Uint8Array.of(1))
  heard.hello('a', Uint8Array.of(2))
  heard.down('b')
  heard.refused('c', 'why')
  links.refuse('d', 'why')
  heard.signaling('up')
  told.length = 0
  links.listen(listener('two'))
  expect(told).toEqual([])
  await Promise.resolve()
  expect(told).toEqual(['two: signaling up', 'two: a up 2'])
  heard.message('a', Uint8Array.of())
  heard.left('a')
  expect(told.slice(2)).toEqual(['two: message of a', 'two: a left'])
  links.setHello(Uint8Array.of())
  links.send('a', Uint8Array.of())
  links.cut([])
  links.heal()
  links.rest(['a'])
  links.farewell([])
  links.close()
  // A page that is too old for one cluster of the list is too old for all, and must go on asking for a reload.
  heard.refused('e', 'protocol')
  told.length = 0
  links.listen(listener('three'))
  await Promise.resolve()
  expect(told).toEqual(['three: signaling up', 'three: refused by e', 'three: a up 2'])
  expect(done.splice(-1)).toEqual(['rest with 0'])
  expect(done).toEqual(['refuse d', 'rest with 0', 'hello', 'send a', 'cut', 'heal', 'rest with 1', 'farewell', 'close'])
})
