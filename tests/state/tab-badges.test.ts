/** The badges of one person's tabs are the same in every tab, and stable over time. */
import { expect, test } from 'vitest'
import { clusterViewOf } from '../../client/state/cluster-view.ts'
import { People } from '../../client/state/people.ts'
import { Log } from '../../shared/raft/log.ts'
import type { Configuration, Entry } from '../../shared/raft/types.ts'

const HOUR = 3_600_000

/** A node id has two letters, of which the first is its person and machine. */
const memberOf = (node: string) => ({ node, machine: node[0]!, levels: { min: 1, max: 1 }, votes: true })
const personOf = (node: string) => ({ id: node[0]!, name: node[0]! })
const configurationOf = (nodes: string): Configuration => ({ voters: nodes.split(' ').map(memberOf), learners: [] })

/** A log with one entry per configuration. A number sets the log time of the following entries. */
function logOf(...changes: readonly (string | number)[]): Log {
  const entries: Entry[] = []
  let time = 0
  for (const change of changes) {
    if (typeof change === 'number') time = change
    else {
      entries.push({
        index: entries.length + 1,
        term: 1,
        time,
        body: { type: 'configuration', configuration: configurationOf(change) },
      })
    }
  }
  return Log.of(entries)
}

/** The page of one node, as a function from its log and connected peers to the badges of all these tabs. */
function pageOf(id: string) {
  const people = new People()
  return (log: Log, met: string, more: object = {}) => {
    const hello = (node: string) => ({
      person: personOf(node),
      votes: true,
      hosted: [{ node }],
      machine: node[0],
      cluster: 'one',
    })
    const host = {
      options: { votes: true },
      main: { id, log, commitIndex: log.lastIndex, snapshot: null, ...more },
      hosted: [{ id, role: { name: 'follower' } }],
      routes: { peers: met.split(' ').map((tab) => ({ tab, hello: hello(tab) })) },
      reports: { of: () => [] },
      idle: { isIdle: false },
      cluster: 'one',
    }
    const status = { tab: id, id, leader: null, voters: [], learners: [], hosted: [id] }
    const open = {
      client: { host },
      mesh: { awaitsTabs: false },
      faults: null,
      pathTo: () => 'straight',
      iceProblem: () => null,
    }
    const { tabs } = clusterViewOf(open as never, status as never, people, personOf(id))
    return {
      numbers: Object.fromEntries(tabs.map((tab) => [tab.id, tab.boat!.number])),
      hues: tabs.map(({ boat, person }) => (boat!.hue === person.flag.hue ? 'of the flag' : boat!.hue)),
    }
  }
}

test("a person's tabs get distinct colours and numbers in joining order, and an only tab gets the flag's colour", () => {
  const { numbers, hues } = pageOf('bz')(logOf('az', 'az bz', 'az bz ay', 'az bz ay ax'), 'ax ay az')
  expect(numbers).toEqual({ bz: null, az: 1, ay: 2, ax: 3 })
  expect([hues[0], new Set(hues.slice(1)).size]).toEqual(['of the flag', 3])
})

test('tab numbers count members that are in the log but not connected yet', () => {
  const [page, log] = [pageOf('ad'), logOf('aa', 'aa ab', 'aa ab ac', 'aa ab ac ad')]
  expect(page(Log.empty, 'ac').numbers).toHaveProperty('ad')
  expect(page(log, 'ac').numbers).toEqual({ ac: 3, ad: 4 })
  expect(page(log, 'ac aa ab').numbers).toEqual({ aa: 1, ab: 2, ac: 3, ad: 4 })
})

test('tab numbers stay the same when a tab closes or voters change, and a new tab computes the same ones', () => {
  const first = pageOf('aa')
  const changes = ['aa', 'aa ab', 'aa ab ac', 'ac aa', 2 * HOUR, 'ac aa ad']
  expect(first(logOf(...changes.slice(0, 3)), 'ab ac').numbers).toEqual({ aa: 1, ab: 2, ac: 3 })
  expect(first(logOf(...changes), 'ac ad').numbers).toEqual({ aa: 1, ac: 3, ad: 4 })
  expect(pageOf('ad')(logOf(...changes), 'ac aa').numbers).toEqual({ aa: 1, ac: 3, ad: 4 })
})

test('tab numbers restart at 1 after a browser has had only one tab for an hour', () => {
  const numbersAt = (time: number) => pageOf('ac')(logOf('aa', 'aa ab', 'ab', time, 'ab ac'), 'ab').numbers
  expect(numbersAt(HOUR - 1)).toEqual({ ab: 2, ac: 3 })
  expect(numbersAt(HOUR)).toEqual({ ab: 1, ac: 2 })
})

test('a tab that is not yet admitted is numbered last, and uncommitted admissions are ignored', () => {
  const page = pageOf('aa')
  expect(page(logOf('ac', 'ac ab', 'ac ab ax'), 'ab ac', { commitIndex: 2 }).numbers).toEqual({ ac: 1, ab: 2, aa: 3 })
  expect(page(logOf('ac', 'ac ab', 'ac ab aa'), 'ab ac').numbers).toEqual({ ac: 1, ab: 2, aa: 3 })
})

test("tab numbers start from the snapshot's members if the log is compacted", () => {
  const snapshot = { configuration: { index: 7, configuration: configurationOf('ac ab aa') } }
  expect(pageOf('aa')(Log.after({ index: 9, term: 1, time: 0 }), 'ab', { snapshot }).numbers).toEqual({ ab: 2, aa: 3 })
})
