import { expect, test } from 'vitest'
import { SendBuffers, type SendBuffer } from '../../server/signaling/send-buffers.ts'

function fixture(): {
  readonly discarded: readonly string[]
  fill(this: void, name: string, address: string, bytes: number): { bytes: number }
} {
  const buffers = new SendBuffers({ connection: 100, address: 200, total: 400 })
  const discarded: string[] = []
  return {
    discarded,
    fill(name, address, bytes) {
      const content = { bytes }
      const buffer: SendBuffer = { address, size: () => content.bytes, discard: () => void discarded.push(name) }
      buffers.update(buffer)
      return content
    },
  }
}

test('N5: a send buffer is discarded when it exceeds the limit of one connection', () => {
  const { fill, discarded } = fixture()
  fill('at the limit', 'a', 100)
  fill('beyond it', 'b', 101)
  expect(discarded).toEqual(['beyond it'])
})

test('N5: an address over its limit loses its largest send buffer, and other addresses lose none', () => {
  const { fill, discarded } = fixture()
  fill('other', 'b', 100)
  fill('largest', 'a', 90)
  fill('middle', 'a', 80)
  fill('newest', 'a', 40)
  expect(discarded).toEqual(['largest'])
})

test('N5: a server over its limit discards the largest send buffers of any address', () => {
  const { fill, discarded } = fixture()
  for (const [k, bytes] of [99, 98, 97, 96, 20].entries()) fill(String(bytes), `address ${k}`, bytes)
  expect(discarded).toEqual(['99', '98'])
})

test('N5: bytes that have been sent no longer count towards a limit', () => {
  const { fill, discarded } = fixture()
  for (let k = 0; k < 20; k++) fill('drained', 'a', 100).bytes = 0
  expect(discarded).toEqual([])
})
