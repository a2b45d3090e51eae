/** The push addresses of a list's browsers (C38). They are no part of its items, history or unions. */
import { LIMITS, PUSH_LEVEL } from '../limits.ts'
import { isFields, isId, isUnicodeText } from './parse.ts'

/** `unsubscribe` names the address, so that a late one cannot remove the machine's next subscription. */
export type AddressCommand =
  | { readonly type: 'subscribe'; readonly machine: string; readonly address: string }
  | { readonly type: 'unsubscribe'; readonly address: string }

/** One for each machine, oldest first. */
export type PushAddresses = readonly (readonly [machine: string, address: string])[]

/** Null if the value is no such command, or if this level has none. */
export function parseAddressCommand(value: unknown, level: number): AddressCommand | null {
  if (level < PUSH_LEVEL || !isFields(value)) return null
  const { type, machine, address } = value
  const fieldCount = Object.keys(value).length
  if (!isAddress(address)) return null
  if (type === 'unsubscribe' && fieldCount === 2) return { type, address }
  return type === 'subscribe' && fieldCount === 3 && isId(machine) ? { type, machine, address } : null
}

export function applyAddressCommand(addresses: PushAddresses, command: AddressCommand): PushAddresses {
  const others = addresses.filter(([, address]) => address !== command.address)
  if (command.type === 'unsubscribe') return others
  const entry = [command.machine, command.address] as const
  return [...others.filter(([machine]) => machine !== command.machine), entry].slice(-LIMITS.pushAddresses)
}

/** Reads the field of a snapshot, which is omitted if empty. Null if it is invalid. */
export function restoreAddresses(value: unknown = []): PushAddresses | null {
  const isEntry = (entry: unknown): boolean =>
    Array.isArray(entry) && entry.length === 2 && isId(entry[0]) && isAddress(entry[1])
  return Array.isArray(value) && value.length <= LIMITS.pushAddresses && value.every(isEntry) ? value : null
}

const isAddress = (value: unknown): value is string =>
  isUnicodeText(value) && value !== '' && value.length <= LIMITS.pushAddress
