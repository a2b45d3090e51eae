/** A phone edits a new list offline, and the link is replaced before its edits are agreed. */
import type { Trace, Violation } from '../../../shared/sim/simulation.ts'
import { OfflineStretches, type Phone } from '../harness/offline-stretches.ts'
import { tabOfPhone } from '../harness/phones.ts'
import { untilViolated } from '../harness/violated.ts'
import { clientOf, LinkBrowsers, successorOf } from './browsers.ts'

export async function runOfflineAcrossLinks(seed: number, trace: Trace | null): Promise<Violation | null> {
  const browsers = new LinkBrowsers(seed, trace)
  await untilViolated(() => run(browsers))
  return browsers.simulation.violation
}

async function run(browsers: LinkBrowsers): Promise<void> {
  const { simulation, machines } = browsers
  const prng = simulation.prng('replacer')
  // Two devices have a majority without the phone.
  const laptop = await browsers.createList()
  browsers.open(browsers.newMachine(), browsers.first)
  browsers.add(laptop, 'milk')
  await browsers.pass(4_000)
  const machine = browsers.newMachine()
  const tab = tabOfPhone(simulation, machine)
  let secret = browsers.first
  let reconnect: (() => void) | undefined
  const phone: Phone = {
    simulation,
    machine,
    open: () => void browsers.open(machine, secret, tab),
    setOnline: (isOnline) => (isOnline ? reconnect?.() : void (reconnect = browsers.isolate(machine))),
    submit: (page, command) => void browsers.submit(page, browsers.authors.prepare(page, command)),
  }
  const stretches = new OfflineStretches(phone)
  await stretches.begin()
  const hasGoneOn = await stretches.repeat(true)

  const replacer = prng.pick([laptop, laptop, tab])
  if (replacer === tab) phone.setOnline(true)
  void clientOf(replacer)!.link.replace()
  await stretches.expect('the link is replaced', () => successorOf(replacer) !== null)
  secret = successorOf(replacer)!
  for (const other of machines) if (other !== machine) browsers.open(other, secret, other.tabs[0])
  if (prng.chance(0.5)) phone.setOnline(true)
  await stretches.wait(prng.between(0, 2_000))
  await stretches.close()
  phone.setOnline(true)
  await stretches.open()
  // What a forced cluster has agreed is merged by its state, which says nothing about the end of the list.
  if (!hasGoneOn) stretches.append()
  await stretches.expectMerged()
}
