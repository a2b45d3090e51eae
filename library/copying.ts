/**
 * Copies what passes between the Raft library and its caller. The library retains commands, results and snapshots, and
 * decodes messages into views, so a buffer that the caller reuses would make nodes diverge.
 */
import type { Disk, Transport } from '../shared/host/ports.ts'
import type { StateMachine } from '../shared/replica/state-machine.ts'

/** Copies bytes, arrays and plain objects deeply. Instances of other classes are shared. */
export function copyOf<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value
  // A Buffer's own `slice` returns a view.
  if (isBytes(value)) return Uint8Array.prototype.slice.call(value) as T
  if (Array.isArray(value)) return value.map(copyOf) as T
  const prototype = Object.getPrototypeOf(value) as object | null
  if (prototype !== null && Object.getPrototypeOf(prototype) !== null) return value
  const fields = Object.entries(value).map(([key, field]) => [key, copyOf<unknown>(field)])
  return Object.setPrototypeOf(Object.fromEntries(fields), prototype) as T
}

/** Unlike `instanceof`, this recognizes the bytes of another realm. */
export const isBytes = (value: unknown): value is Uint8Array =>
  Object.prototype.toString.call(value) === '[object Uint8Array]'

export const copyingMachine = <R>(machine: StateMachine<R>): StateMachine<R> =>
  overriding(machine, {
    apply: (level, command, context) => copyOf(machine.apply(level, copyOf(command), context)),
    // A checksum is computed from it after later commands have run.
    snapshot: () => copyOf(machine.snapshot()),
    restore: (snapshot, extension) => machine.restore(copyOf(snapshot), copyOf(extension)),
    readResult: (value) => copyOf(machine.readResult(value)),
  })

export const copyingTransport = (transport: Transport): Transport =>
  overriding(transport, {
    listen: (listener) =>
      transport.listen({ ...listener, message: (tab, message) => listener.message(tab, copyOf(message)) }),
  })

export const copyingDisk = (disk: Disk): Disk =>
  overriding(disk, {
    open: (node, begin) =>
      disk.open(node, (records) => begin(records.map(({ number, bytes }) => ({ number, bytes: copyOf(bytes) })))),
  })

/** Forwards all other members to `target`, which may have optional methods and private fields. */
function overriding<T extends object>(target: T, overrides: Partial<T>): T {
  return new Proxy(overrides as T, {
    get(own, key) {
      if (Object.hasOwn(own, key)) return own[key as keyof T]
      const member: unknown = target[key as keyof T]
      return typeof member === 'function' ? (member.bind(target) as unknown) : member
    },
  })
}
