/** Which person is behind each tab that this one knows of. */
import { describe, expect, test } from 'vitest'
import { People, peopleElsewhere } from '../../client/state/people.ts'
import { flagOf } from '../../client/flags.ts'
import { LIMITS } from '../../shared/limits.ts'
import { ownerFor, sessionName } from '../../shared/replica/session-name.ts'
import { prngOf } from '../support/prng.ts'

const BEN = { id: 'be00000000000000000000000000001a', name: 'Ben' }
const CHI = { id: 'c0000000000000000000000000000002', name: 'Chi' }
const PAGE = 'f0f1f2f3f4f5f6f7f8f9fafbfcfdfeff'

test('people without a name are told apart after they have gone, too', () => {
  const hue = (id: string) => flagOf(id).hue
  const ids = Array.from({ length: 40 }, (_, i) => `${i}`.padStart(32, '0'))
  const alike = ids.filter((id) => hue(id) === hue(ids[0]!)).slice(0, 3)
  expect(alike).toHaveLength(3)
  const members = alike.map((id) => ({ node: id, person: { id, name: '' }, device: null, at: 0 }))
  const names = new People({ members }).others(BEN).map(({ name }) => name)
  expect(new Set(names).size).toBe(3)
  expect(peopleElsewhere(members, BEN).map(({ name }) => name)).toEqual(names)
})

test('people who use the list at other times are known, until they seem to have left it', () => {
  const [wall, day] = [Date.UTC(2026, 10, 24), 86_400_000]
  const met = (person: typeof BEN, daysAgo: number) => ({ node: person.id, person, device: null, at: wall - daysAgo * day })
  const missed = (...members: readonly ReturnType<typeof met>[]) =>
    new People({ members }).missed({ id: 'me', name: 'Ana' }, wall).map(({ name }) => name)
  expect(missed(met(BEN, 2), met(CHI, 0.5))).toEqual(['Ben'])
  // Another device of Ben's was here today.
  expect(missed(met(BEN, 2), { ...met(BEN, 0), node: 'phone' })).toEqual([])
  expect(missed(met(BEN, 40))).toEqual([])
})

test('a person of whom only the lender of the list told has the name that they gave', () => {
  const people = new People()
  const own = { device: null, votes: true, nodes: [], leads: false }
  people.look({ own, tabs: [] }, [{ node: 'gone', isHere: false, told: BEN }], CHI, 0)
  expect(people.ofNode('gone').name).toBe('Ben')
})

describe('whose session it is', () => {
  test('every page of a person says so, at any time, once the person was met', () => {
    const people = new People()
    const session = sessionName(5_000, ownerFor(BEN.id, PAGE))
    expect(people.ofSession(session)).toBeNull()
    people.meet([CHI, BEN])
    expect(people.ofSession(session)?.name).toBe('Ben')
    expect(people.ofSession(sessionName(9_000, ownerFor(CHI.id, PAGE)))?.name).toBe('Chi')
    people.meet([{ ...BEN, name: 'Benno' }])
    expect(people.ofSession(session)?.name).toBe('Benno')
  })

  test('a page of an older build does not say whose it is', () => {
    const people = new People()
    people.meet([BEN, CHI, { id: 'f', name: 'Short' }])
    expect([PAGE, sessionName(5_000, PAGE)].map((session) => people.ofSession(session))).toEqual([null, null])
  })

  test('so many people are remembered, those met last', () => {
    const people = new People()
    const crowd = Array.from({ length: LIMITS.peopleKnown + 1 }, (_, i) => ({ id: `${i}`.padStart(32, '0'), name: `${i}` }))
    people.meet([BEN, ...crowd.slice(1)])
    people.meet([BEN])
    expect(people.ofSession(sessionName(0, ownerFor(BEN.id, PAGE)))?.name).toBe('Ben')
    people.meet(crowd.slice(0, 1))
    expect(people.ofSession(sessionName(0, ownerFor(BEN.id, PAGE)))?.name).toBe('Ben')
  })
})

describe('flags', () => {
  type Page = ReturnType<typeof page>

  test('nobody is called otherwise when others come, go, come back, or are members in another order', () => {
    for (let seed = 1; seed <= 200; seed++) {
      const prng = prngOf(seed)
      const people = new People()
      const crowd = Array.from({ length: 12 }, () => page(`node ${prng()}`, { id: `${prng()}`.padStart(32, '0'), name: '' }))
      const called = new Map<string, string>()
      let members: readonly (typeof crowd)[number][] = []
      for (let turn = 0; turn < 30; turn++) {
        const one = crowd[Math.floor(prng() * crowd.length)]!
        const others = members.filter((member) => member !== one)
        // Members that vote come first, so whoever begins to vote overtakes others.
        members = members.length === others.length ? [...others, one] : prng() < 0.5 ? others : [one, ...others]
        const voters = members.map(({ id }) => ({ node: id, isHere: false, told: null }))
        const own = { device: null, votes: true, nodes: [], leads: false }
        people.look({ own, tabs: members }, voters, { id: 'f'.repeat(32), name: '' }, 0)
        for (const { person } of members) {
          const { name } = people.person(person)
          expect(name, `seed ${seed}, turn ${turn}`).toBe(called.get(person.id) ?? name)
          called.set(person.id, name)
        }
      }
    }
  })

  test('a person without a name is called the same in every tab, whoever each tab met first, and after a reload', () => {
    for (let seed = 1; seed <= 200; seed++) {
      const prng = prngOf(seed)
      const shuffled = <T>(all: readonly T[]): readonly T[] => all.toSorted(() => prng() - 0.5)
      const crowd = Array.from({ length: 6 }, () => page(`node ${prng()}`, { id: `${prng()}`.padStart(32, '0'), name: '' }))
      const tabs = new Map(crowd.map((one) => [one, new People()]))
      const look = (one: Page, linked: readonly Page[], members: readonly Page[]): void => {
        const own = { device: null, votes: true, nodes: one.nodes, leads: false }
        const configured = members.map(({ id }) => ({ node: id, isHere: id === one.id, told: null }))
        tabs.get(one)!.look({ own, tabs: linked }, configured, one.person, 0)
      }
      for (let joined = 1; joined <= crowd.length; joined++) {
        const members = crowd.slice(0, joined)
        // The links of a newcomer come up one by one, in any order.
        for (const one of shuffled(members)) {
          const others = shuffled(members.filter((other) => other !== one))
          for (let links = 0; links <= others.length; links++) look(one, others.slice(0, links), members)
        }
      }
      const names = (people: People): readonly string[] => crowd.map(({ person }) => people.person(person).name)
      const called = names(tabs.get(crowd[0]!)!)
      expect(new Set(called).size, `seed ${seed}`).toBe(crowd.length)
      for (const [one, people] of tabs) {
        expect(names(people), `seed ${seed}`).toEqual(called)
        tabs.set(one, new People({ members: people.members }))
        // Members that vote come first, so whoever began to vote since then overtook others.
        look(one, [], shuffled(crowd))
        expect(names(tabs.get(one)!), `seed ${seed}, after a reload`).toEqual(called)
      }
    }
  })

  const page = (node: string, person: { readonly id: string; readonly name: string }) => ({
    id: node,
    person,
    device: null,
    votes: true,
    nodes: [node],
    isHere: false,
    isInCluster: true,
    reports: [],
  })

  test('a person who stays keeps flag and name when a member is removed', () => {
    const people = new People()
    const ids = ['a', 'b', 'c', 'd', 'e'].map((letter) => letter.repeat(32))
    const all = ids.map((id) => page(`node ${id}`, { id, name: '' }))
    const see = (members: typeof all): ReadonlyMap<string, string> => {
      const voters = members.map(({ id }) => ({ node: id, isHere: false, told: null }))
      const own = { device: null, votes: true, nodes: [], leads: false }
      people.look({ own, tabs: members }, voters, { id: 'f'.repeat(32), name: '' }, 0)
      return new Map(ids.map((id) => [id, people.person({ id, name: '' }).name]))
    }
    const before = see(all)
    expect(new Set(before.values()).size).toBe(5)
    for (const gone of all) {
      const after = see(all.filter((one) => one !== gone))
      expect(after).toEqual(before)
      see(all)
    }
  })
})
