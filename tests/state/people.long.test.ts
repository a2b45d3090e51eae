/** People: the persons behind tabs, nodes and sessions, and their flags. */
import { describe, expect, test } from 'vitest'
import { People } from '../../client/state/people.ts'
import { flagOf } from '../../client/flags.ts'
import { LIMITS } from '../../shared/limits.ts'
import { ownerFor, sessionName } from '../../shared/replica/session-name.ts'
import { prngOf } from '../support/prng.ts'

const BEN = { id: 'be00000000000000000000000000001a', name: 'Ben' }
const CHI = { id: 'c0000000000000000000000000000002', name: 'Chi' }
const PAGE = 'f0f1f2f3f4f5f6f7f8f9fafbfcfdfeff'

test('absent people without names get distinct flag names, even if they prefer the same colour', () => {
  const hue = (id: string) => flagOf(id).hue
  const ids = Array.from({ length: 40 }, (_, i) => `${i}`.padStart(32, '0'))
  const alike = ids.filter((id) => hue(id) === hue(ids[0]!)).slice(0, 3)
  expect(alike).toHaveLength(3)
  const members = alike.map((id) => ({ node: id, person: { id, name: '' }, device: null, at: 0 }))
  const names = new People({ members }).others(BEN).map(({ name }) => name)
  expect(new Set(names).size).toBe(3)
  expect(new People({ members }).elsewhere(BEN, false).others.map(({ name }) => name)).toEqual(names)
})

test('missed lists people who were last connected between a day and a month ago', () => {
  const [wall, day] = [Date.UTC(2026, 10, 24), 86_400_000]
  const met = (person: typeof BEN, daysAgo: number) => ({
    node: person.id,
    person,
    device: null,
    at: wall - daysAgo * day,
  })
  const missed = (...members: readonly ReturnType<typeof met>[]) =>
    new People({ members }).missed({ id: 'me', name: 'Ana' }, wall).map(({ name }) => name)
  expect(missed(met(BEN, 2), met(CHI, 0.5))).toEqual(['Ben'])
  // Another device of Ben's was connected today.
  expect(missed(met(BEN, 2), { ...met(BEN, 0), node: 'phone' })).toEqual([])
  expect(missed(met(BEN, 40))).toEqual([])
})

test('a member that was never connected gets the name reported by the tab that lent the list', () => {
  const people = new People()
  const own = { device: null, votes: true, nodes: [], leads: false }
  people.update({ own, tabs: [] }, [{ node: 'gone', isHere: false, isGuest: false, reported: BEN }], CHI, 0)
  expect(people.ofNode('gone').name).toBe('Ben')
})

describe('People.ofSession', () => {
  test("ofSession returns a session's person, with their newest name, once that person has been seen", () => {
    const people = new People()
    const session = sessionName(5_000, ownerFor(BEN.id, PAGE))
    expect(people.ofSession(session)).toBeNull()
    people.remember([CHI, BEN])
    expect(people.ofSession(session)?.name).toBe('Ben')
    expect(people.ofSession(sessionName(9_000, ownerFor(CHI.id, PAGE)))?.name).toBe('Chi')
    people.remember([{ ...BEN, name: 'Benno' }])
    expect(people.ofSession(session)?.name).toBe('Benno')
  })

  test('ofSession returns null for the sessions of older builds', () => {
    const people = new People()
    people.remember([BEN, CHI, { id: 'f', name: 'Short' }])
    expect([PAGE, sessionName(5_000, PAGE)].map((session) => people.ofSession(session))).toEqual([null, null])
  })

  test('a recently seen person is still known when the limit of remembered people is exceeded', () => {
    const people = new People()
    const everyone = Array.from({ length: LIMITS.peopleKnown + 1 }, (_, i) => ({
      id: `${i}`.padStart(32, '0'),
      name: `${i}`,
    }))
    people.remember([BEN, ...everyone.slice(1)])
    people.remember([BEN])
    expect(people.ofSession(sessionName(0, ownerFor(BEN.id, PAGE)))?.name).toBe('Ben')
    people.remember(everyone.slice(0, 1))
    expect(people.ofSession(sessionName(0, ownerFor(BEN.id, PAGE)))?.name).toBe('Ben')
  })
})

describe('flags', () => {
  type Page = ReturnType<typeof page>

  test("a person's flag name never changes when members join, leave, return or are reordered", () => {
    for (let seed = 1; seed <= 200; seed++) {
      const prng = prngOf(seed)
      const people = new People()
      const everyone = Array.from({ length: 12 }, () =>
        page(`node ${prng()}`, { id: `${prng()}`.padStart(32, '0'), name: '' }),
      )
      const flagNames = new Map<string, string>()
      let members: readonly (typeof everyone)[number][] = []
      for (let turn = 0; turn < 30; turn++) {
        const one = everyone[Math.floor(prng() * everyone.length)]!
        const others = members.filter((member) => member !== one)
        // Voters come first in the configuration, so a promoted member moves ahead of others.
        members = members.length === others.length ? [...others, one] : prng() < 0.5 ? others : [one, ...others]
        const voters = members.map(({ id }) => ({ node: id, isHere: false, isGuest: false, reported: null }))
        const own = { device: null, votes: true, nodes: [], leads: false }
        people.update({ own, tabs: members }, voters, { id: 'f'.repeat(32), name: '' }, 0)
        for (const { person } of members) {
          const { name } = people.person(person)
          expect(name, `seed ${seed}, turn ${turn}`).toBe(flagNames.get(person.id) ?? name)
          flagNames.set(person.id, name)
        }
      }
    }
  })

  test("a person's flag name is the same in every tab, in any connection order and after a reload", () => {
    for (let seed = 1; seed <= 200; seed++) {
      const prng = prngOf(seed)
      const shuffled = <T>(all: readonly T[]): readonly T[] => all.toSorted(() => prng() - 0.5)
      const everyone = Array.from({ length: 6 }, () =>
        page(`node ${prng()}`, { id: `${prng()}`.padStart(32, '0'), name: '' }),
      )
      const tabs = new Map(everyone.map((one) => [one, new People()]))
      const look = (one: Page, linked: readonly Page[], members: readonly Page[]): void => {
        const own = { device: null, votes: true, nodes: one.nodes, leads: false }
        const configured = members.map(({ id }) => ({
          node: id,
          isHere: id === one.id,
          isGuest: false,
          reported: null,
        }))
        tabs.get(one)!.update({ own, tabs: linked }, configured, one.person, 0)
      }
      for (let joined = 1; joined <= everyone.length; joined++) {
        const members = everyone.slice(0, joined)
        // A joining tab's peer links come up one by one, in any order.
        for (const one of shuffled(members)) {
          const others = shuffled(members.filter((other) => other !== one))
          for (let links = 0; links <= others.length; links++) look(one, others.slice(0, links), members)
        }
      }
      const names = (people: People): readonly string[] => everyone.map(({ person }) => people.person(person).name)
      const flagNames = names(tabs.get(everyone[0]!)!)
      expect(new Set(flagNames).size, `seed ${seed}`).toBe(everyone.length)
      for (const [one, people] of tabs) {
        expect(names(people), `seed ${seed}`).toEqual(flagNames)
        tabs.set(one, new People({ members: people.members }))
        // Voters come first in the configuration, so promotions may have changed the order.
        look(one, [], shuffled(everyone))
        expect(names(tabs.get(one)!), `seed ${seed}, after a reload`).toEqual(flagNames)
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

  test('every person keeps their flag name when a member is removed', () => {
    const people = new People()
    const ids = ['a', 'b', 'c', 'd', 'e'].map((letter) => letter.repeat(32))
    const all = ids.map((id) => page(`node ${id}`, { id, name: '' }))
    const see = (members: typeof all): ReadonlyMap<string, string> => {
      const voters = members.map(({ id }) => ({ node: id, isHere: false, isGuest: false, reported: null }))
      const own = { device: null, votes: true, nodes: [], leads: false }
      people.update({ own, tabs: members }, voters, { id: 'f'.repeat(32), name: '' }, 0)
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

describe('a keeper among the members', () => {
  const HOST = { id: '5e000000000000000000000000000003', name: 'lists.example.org' }
  const members = [
    { node: 'keeper', person: HOST, device: 'server', at: 0 },
    { node: 'phone', person: BEN, device: 'phone', at: 0 },
  ] as const

  test('a keeper is marked as a server, and is neither another person nor a missed one', () => {
    const people = new People({ members })
    expect(people.ofNode('keeper').isServer).toBe(true)
    expect(people.others(CHI).map(({ name }) => name)).toEqual(['Ben'])
    expect(people.missed(CHI, 2 * 86_400_000).map(({ name }) => name)).toEqual(['Ben'])
  })

  test("the server's copy is present until the server reports otherwise, also in a record of an older build", () => {
    const copies = [true, undefined, false].map((isKept) => new People({ members }).elsewhere(CHI, isKept).serverCopy)
    expect(copies).toEqual(['present', 'present', 'former'])
    expect(new People({ onlyHere: true }).elsewhere(CHI, false)).toEqual({ others: [], onlyHere: true })
    expect(new People({ onlyHere: true }).elsewhere(CHI, true)).toEqual({
      others: [],
      onlyHere: false,
      serverCopy: 'present',
    })
  })
})

test.each([
  ['is only here after a guest or a script', true, true],
  ['is not only here after another browser', false, false],
])('a list %s has been a member', (_, isGuest, onlyHere) => {
  const people = new People({ onlyHere: true })
  const own = { device: null, votes: true, nodes: ['mine'], leads: true }
  people.update({ own, tabs: [] }, [{ node: 'other', isHere: false, isGuest, reported: null }], CHI, 0)
  expect(people.elsewhere(CHI, false).onlyHere).toBe(onlyHere)
})
