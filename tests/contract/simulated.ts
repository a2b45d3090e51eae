/** The simulator's storage ports as environments for the contract tests. Their writes take no time. */
import { SimDisk, type DiskWriter } from '../../shared/sim/disk.ts'
import { SimOutbox, SimRegistry } from '../../shared/sim/origin.ts'
import { Prng } from '../../shared/sim/prng.ts'
import { Storage } from '../../shared/sim/storage.ts'
import type { DiskEnvironment } from './disk-environment.ts'
import { unused } from './environments.ts'
import type { OriginEnvironment } from './registry.ts'

/** `failure`: the probability that a write to a journal fails. */
export function instantWriter(failure = 0): DiskWriter {
  return {
    write: (_, what) => Promise.resolve().then(what),
    prng: new Prng(1, 'disk'),
    unspecified: new Prng(1, 'ports'),
    profile: () => ({ saveMin: 0, saveMax: 0, slow: 0, slowMax: 0, failure, lost: 0, late: 0 }),
    landed() {},
    retired() {},
    closed() {},
  }
}

export function simulatedDiskEnvironment(): DiskEnvironment {
  const storage = new Storage()
  return {
    disk: () => new SimDisk(storage, instantWriter()),
    node: unused,
    names: async () => [...storage.journals.keys()],
    flip: async (node, number) => void (storage.journals.get(node)!.get(number)![0]! ^= 1),
    destroy: async (node) => void storage.journals.delete(node),
  }
}

export function simulatedOriginEnvironment(writer = instantWriter()): OriginEnvironment {
  const storage = new Storage()
  return {
    page: () => ({
      registry: new SimRegistry(storage, writer, 'machine'),
      outbox: new SimOutbox(storage, writer, { dropping() {}, stored() {} }),
    }),
    room: unused,
    isBrowser: true,
  }
}
