import { expect, test } from 'vitest'
import { packCommand, unpackCommand } from '../../shared/wire/commands.ts'

test("a command's value survives a round trip, and a wrong version, shape or size is rejected", () => {
  const value = { do: 'add', text: '\u{feff}æ 🐚', after: null, at: [1, -1, 0.5] }
  expect(unpackCommand(packCommand(value))).toEqual({ ok: true, value })
  expect(unpackCommand(Uint8Array.of(0x92, 2, 0xc0))).toEqual({ ok: false, error: { type: 'version', got: 2 } })
  expect(unpackCommand(Uint8Array.of(0x91, 1))).toMatchObject({ ok: false, error: { field: 'command' } })
  expect(unpackCommand(new Uint8Array(16 * 1024 + 1))).toMatchObject({ ok: false, error: { type: 'too-large' } })
})
