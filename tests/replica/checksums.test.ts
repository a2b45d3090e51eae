import { describe, expect, test } from 'vitest'
import type { Checksum } from '../../shared/replica/checksum.ts'
import { Replica } from '../../shared/replica/replica.ts'
import { Adder, command, ENDLESS } from './log.ts'

const hash = (snapshot: unknown): Uint8Array => new TextEncoder().encode(JSON.stringify(snapshot))

/** A replica whose state is hashed after every third entry. */
class Fixture {
  readonly machine = new Adder()
  readonly replica: Replica<number>

  constructor(hashing = hash) {
    this.replica = new Replica(this.machine, { min: 1, max: 1 }, { every: 3, hash: hashing }, ENDLESS)
  }

  add(...bytes: readonly number[]): this {
    for (const byte of bytes) {
      const index = this.replica.lastApplied + 1
      this.replica.applyEntry({ index, time: index, body: command('a', this.replica.lastSeq('a') + 1, [byte]) })
    }
    return this
  }

  /** Applies one batch: the commands `before`, then the checksum entry, then the commands `after`. */
  catchUp(before: readonly number[], checksum: Checksum, after: readonly number[]): readonly unknown[] {
    const first = this.replica.lastApplied + 1
    const seq = this.replica.lastSeq('a')
    const commands = [...before, ...after].map((byte, at) => command('a', seq + at + 1, [byte]))
    const bodies = commands.toSpliced(before.length, 0, { type: 'checksum', ...checksum })
    const batch = { first, last: first + bodies.length - 1 }
    return bodies.map((body, at) => this.replica.applyEntry({ index: first + at, time: first + at, body }, batch))
  }

  compare(checksum: Checksum): unknown {
    const index = this.replica.lastApplied + 1
    return this.replica.applyEntry({ index, time: index, body: { type: 'checksum', ...checksum } })
  }

  get checksum(): Checksum | null {
    return this.replica.checksum
  }
}

describe('checksums', () => {
  test('C10: replicas produce the same checksum at each checksum interval, and offer it until it has been compared', () => {
    const [leader, other] = [new Fixture().add(1, 2), new Fixture().add(1, 2)]
    expect(leader.checksum).toBeNull()
    const logged = leader.add(3).checksum
    expect(logged?.index).toBe(3)
    expect(other.add(3, 4).checksum, 'of the state at that index, not of now').toEqual(logged)
    expect(leader.compare(logged!)).toEqual({ type: 'none' })
    expect(leader.checksum).toBeNull()
    expect(leader.add(1, 1).checksum?.index).toBe(6)
  })

  test('C10: a newer checksum supersedes one that was never logged, and the older one can still be compared', () => {
    const { replica: early } = new Fixture().add(1, 1, 1)
    const fixture = new Fixture().add(1, 1, 1, 1, 1, 1)
    expect(fixture.checksum?.index).toBe(6)
    expect(fixture.compare(early.checksum!)).toEqual({ type: 'none' })
    expect(fixture.checksum?.index).toBe(6)
  })

  test('C10: only the newest checksum state of a batch is hashed, and only on demand', () => {
    const hashed: unknown[] = []
    const counting = (snapshot: unknown): Uint8Array => {
      hashed.push(snapshot)
      return hash(snapshot)
    }
    const fixture = new Fixture(counting)
    fixture.catchUp([1, 2, 3], { index: 3, hash: Uint8Array.of(9) }, [4, 5, 6, 7])
    expect(hashed, 'and that when somebody asks').toEqual([])
    expect(fixture.checksum?.index).toBe(6)
    expect(hashed).toMatchObject([{ lastApplied: 6 }])
  })

  test('C11: a checksum in a long batch is compared before further entries are applied or a snapshot is stored', () => {
    const wrong = { index: 6, hash: Uint8Array.of(9) }
    const stop = { type: 'checksum', index: 6 }
    const fixtures = [new Fixture(), new Fixture()] as const
    for (const fixture of fixtures) {
      expect(fixture.catchUp([1, 2, 3, 4, 5, 6], wrong, [7]).at(-1)).toMatchObject({ type: 'applied' })
      expect(fixture.replica.stop).toBeNull()
    }
    const [goes, stores] = fixtures
    expect(goes.add(8).replica).toMatchObject({ stop, lastApplied: 8 })
    stores.replica.compare()
    expect(stores.replica.stop).toEqual(stop)

    const right = new Fixture()
    right.catchUp([1, 2, 3, 4, 5, 6], { index: 6, hash: new Fixture().add(1, 2, 3, 4, 5, 6).checksum!.hash }, [7])
    expect(right.add(8).replica).toMatchObject({ stop: null, lastApplied: 9 })

    const begun = new Fixture()
    begun.catchUp([1, 2, 3, 4, 5, 6], wrong, [7])
    expect(begun.replica.restore(new Fixture().add(...Array.from({ length: 9 }, () => 1)).replica.snapshot())).toBe(
      true,
    )
    expect(begun.add(8).replica.stop, 'of a state that is no more').toBeNull()
  })

  test('C11: a checksum in a short batch is compared immediately', () => {
    const outcomes = new Fixture().add(1, 2).catchUp([3], { index: 3, hash: Uint8Array.of(9) }, [4])
    expect(outcomes.map((outcome) => (outcome as { type: string }).type)).toEqual(['applied', 'stopped', 'stopped'])
  })

  test('C11: a replica stops applying entries at the first checksum that differs from its own', () => {
    const [leader, other] = [new Fixture().add(1, 2, 3), new Fixture().add(1, 2, 3)]
    other.machine.sum++
    const logged = leader.checksum!
    for (const one of [leader.add(4), other.add(4)]) {
      expect(one.compare(logged), 'it went wrong after that').toEqual({ type: 'none' })
    }
    leader.add(5)
    other.add(5)
    const stopped = { type: 'stopped', stop: { type: 'checksum', index: 6 } }
    expect(other.compare(leader.checksum!)).toEqual(stopped)
    expect([other.replica.stop, other.replica.lastApplied, other.checksum]).toEqual([stopped.stop, 6, null])
    expect(other.add(1).replica.lastApplied).toBe(6)
  })

  test.each([
    ['differs in one byte', (own: Uint8Array) => own.with(0, 0)],
    ['is longer than its own', (own: Uint8Array) => Uint8Array.of(...own, 0)],
    ['is shorter than its own', (own: Uint8Array) => own.slice(1)],
  ])('C11: a replica stops if the logged hash %s', (_, change) => {
    const fixture = new Fixture().add(1, 2, 3)
    const { index, hash: own } = fixture.checksum!
    expect(fixture.compare({ index, hash: change(own) })).toMatchObject({ type: 'stopped' })
  })

  test('C11: a logged checksum is ignored if it is a duplicate, off the interval, too old, or from before a restored snapshot', () => {
    const hash = Uint8Array.of(9)
    const fixture = new Fixture().add(1, 2, 3)
    fixture.compare(fixture.checksum!)
    for (const index of [3, 4]) expect(fixture.compare({ index, hash })).toEqual({ type: 'none' })
    const late = new Fixture().add(...Array.from({ length: 15 }, () => 1))
    expect(late.compare({ index: 3, hash })).toEqual({ type: 'none' })
    expect(late.compare({ index: 6, hash }), 'four are kept').toMatchObject({ type: 'stopped' })

    const begun = new Fixture().add(1, 2, 3)
    expect(begun.replica.restore(new Fixture().add(4, 4, 4).replica.snapshot())).toBe(true)
    expect(begun.checksum).toBeNull()
    expect(begun.compare({ index: 3, hash })).toEqual({ type: 'none' })
  })
})
