/**
 * One run of the log transfer simulation (I10): a newcomer to a list, a room or a kept list reaches only one peer at
 * first, and that peer has a fault. Afterwards the network heals, and the newcomer must become a member with the same
 * state.
 */
import type { Host } from '../../../shared/host/host.ts'
import { hasKnownLeader } from '../../../shared/host/hosted-nodes.ts'
import type { Millis } from '../../../shared/host/ports.ts'
import { configurationOf } from '../../../shared/raft/node.ts'
import { isMember } from '../../../shared/raft/quorum.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import { Simulation, type Trace } from '../../../shared/sim/simulation.ts'
import type { Barrier } from '../../../shared/sim/transport.ts'
import { frameKind } from '../../../shared/wire/envelope.ts'
import { decodeRecord } from '../../../shared/wire/journal-record.ts'
import { fixtureOf } from '../harness/list-or-room.ts'
import type { RunResult } from '../harness/run-result.ts'

export const KINDS = ['list', 'room', 'kept list'] as const
export const FAULTS = ['none', 'crashes', 'is partitioned', 'is catching up'] as const
export type Kind = (typeof KINDS)[number]
export type SenderFault = (typeof FAULTS)[number]

interface Scenario {
  readonly seed: number
  readonly kind: Kind
  readonly fault: SenderFault
  readonly trace?: Trace
}

export interface TransferResult extends Pick<RunResult, 'violation'> {
  /** True if the newcomer's node was created from a fetched log. */
  readonly isFetched: boolean
  /** From the newcomer's first HELLO of a peer until it had a node. */
  readonly waited: Millis
}

export async function runTransferSeed({ seed, kind, fault, trace }: Scenario): Promise<TransferResult> {
  const simulation = new Simulation({ seed, budget: 400_000, trace: trace ?? null })
  const { browsers, create, edit, hostOf } = fixtureOf(simulation, kind === 'room' ? 'room' : 'list', seed)
  const { network } = browsers
  const until = async (what: string, isSo: () => boolean, step: Millis = 50): Promise<void> => {
    const end = simulation.now + 60_000
    while (simulation.violation === null && !isSo()) {
      if (simulation.now >= end) simulation.fail(what, `${kind}, the sender ${fault}`)
      else await simulation.run(simulation.now + step)
    }
  }
  const newMachine = (isKeeper = false): SimMachine =>
    Object.assign(browsers.newMachine(), kind === 'kept list' ? { isKeeper } : {})
  const mainOf = ({ pages: [page] }: SimMachine): Host['main'] =>
    page === undefined ? null : (hostOf(page)?.main ?? null)
  const commitOf = (machine: SimMachine): number => mainOf(machine)?.commitIndex ?? 0
  const editOften = async (machine: SimMachine): Promise<void> => {
    for (let k = 0; k < 20; k++) {
      for (let burst = 0; burst < 3; burst++) edit(machine.pages[0]!)
      await simulation.run(simulation.now + 100)
    }
  }

  const [first, second, sender] = [newMachine(), newMachine(), newMachine(true)]
  void create(first)
  await simulation.run(2_000)
  for (const machine of [second, sender]) browsers.open(machine)
  await simulation.run(8_000)
  await editOften(first)
  if (fault === 'is catching up') {
    sender.pages[0]!.leave()
    await simulation.run(simulation.now + 1_000)
    await editOften(first)
  }
  const committed = commitOf(first)
  browsers.open(sender, sender.tabs[0])
  const senderPage = sender.pages[0]!
  // Slow acks keep the reopened sender behind for a while, although it knows the leader.
  if (fault === 'is catching up') {
    network.clog((from, to) => from.machine === sender.index && to.machine <= second.index, 400)
  }
  await until('the sender has a leader', () => hasKnownLeader(mainOf(sender)), 1)
  if (fault !== 'is catching up') await until('the sender catches up', () => commitOf(sender) >= committed)

  const newcomer = newMachine()
  const isNewcomerApart: Barrier = (from, to) =>
    [from, to].some(({ machine }) => machine === newcomer.index) &&
    ![from, to].some(({ machine }) => machine === sender.index)
  network.block(isNewcomerApart)
  beforeSendingLog(senderPage, () => {
    if (fault === 'crashes') senderPage.crash()
    if (fault === 'is partitioned') network.block((from, to) => (from === senderPage) !== (to === senderPage))
  })
  browsers.open(newcomer)
  await until('the newcomer meets the sender', () => (hostOf(newcomer.pages[0]!)?.cluster ?? null) !== null, 1)
  const metAt = simulation.now
  await until('the newcomer creates a node', () => mainOf(newcomer) !== null, 1)
  const waited = simulation.now - metAt
  const fetched = initialCommitIndex(newcomer)
  if (fetched > 0 && fetched < committed) simulation.fail(FETCHED_IS_CURRENT, `${fetched} of ${committed} entries`)

  network.heal()
  browsers.open(sender, sender.tabs[0])
  edit(newcomer.pages[0]!)
  await until('the newcomer becomes a member with the same state', () => {
    const hosts = browsers.pages.map(hostOf)
    const states = new Set(hosts.map((host) => `${host?.cluster} ${host?.options.replica.stateHash()?.join()}`))
    const isSettled = (host: Host | null): boolean =>
      host?.options.proposals.count === 0 && host.main !== null && isMember(configurationOf(host.main), host.main.id)
    return states.size === 1 && hosts.every(isSettled)
  })
  return { violation: simulation.violation, isFetched: fetched > 0, waited }
}

const FETCHED_IS_CURRENT = 'a fetched log has what was committed before its sender last heard from the leader'

/** The commit index in the first record of the machine's only node. */
function initialCommitIndex({ storage }: SimMachine): number {
  const read = decodeRecord(1, [...storage.journals.values()][0]?.get(1) ?? new Uint8Array(0))
  return read.ok && 'commitIndex' in read.value ? read.value.commitIndex : 0
}

function beforeSendingLog({ options: { transport } }: SimPage, inject: () => void): void {
  const send = transport.send.bind(transport)
  transport.send = (tab, frame) => {
    if (frameKind(frame) === 'log') inject()
    send(tab, frame)
  }
}
