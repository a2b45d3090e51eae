import { describe, expect, test } from 'vitest'
import { FakeNetwork } from '../support/fake-network.ts'
import { MemoryClock } from '../support/memory-clock.ts'

describe('HELLO updates', () => {
  test('a HELLO update dropped by a short cut is resent after healing, although the link never went down', async () => {
    const clock = new MemoryClock()
    const network = new FakeNetwork(clock)
    const [a, b] = [network.open('a'), network.open('b')]
    await clock.pass(100)
    a.mesh.cut(['b'])
    a.mesh.setHello(new TextEncoder().encode('new'))
    await clock.pass(300)
    a.mesh.heal()
    await clock.pass(400)
    expect(b.eventLog).toEqual(['up a', 'hello a'])
    expect(b.recorder!.sofar.at(-1)).toMatchObject({ hello: Buffer.from('new').toString('base64') })
  })
})
