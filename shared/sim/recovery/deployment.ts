/** The browsers and servers of one list. */
import type { Millis } from '../../host/ports.ts'
import { CheckedBrowsers } from '../checkers/checked-browsers.ts'
import type { Dice } from '../dice.ts'
import type { SimMachine } from '../machine.ts'
import type { SimPage } from '../page.ts'
import { Storage } from '../storage.ts'
import { SimKeeper } from './keeper.ts'

/** How long a user looks at a page that has stopped before reloading it. */
const RELOADS_AFTER: Millis = 1_000

export class Deployment extends CheckedBrowsers {
  readonly keepers: SimKeeper[] = []
  /** Pages that are about to be reloaded. */
  readonly #stopped = new WeakSet<SimPage>()

  override newMachine(isGuest = false): SimMachine {
    const machine = super.newMachine(isGuest)
    machine.isKeeper = false
    return machine
  }

  addKeeper(): void {
    const machine = this.newMachine()
    machine.isKeeper = true
    this.keepers.push(new SimKeeper(this, machine))
  }

  tick(): void {
    for (const keeper of this.keepers) keeper.tick()
    for (const page of this.tabs) {
      if (page.life?.phase.at !== 'stopped' || this.#stopped.has(page)) continue
      this.#stopped.add(page)
      this.world.after(RELOADS_AFTER, () => page.isAlive && this.reload(page))
    }
  }

  /** Flips one bit in a journal of a machine that is not running. */
  damage(machine: SimMachine, dice: Dice): void {
    if (machine.storage.journals.size === 0) return
    this.storageFaults++
    this.restored++
    this.destroy(() => {
      // Writes of the process that has ended must not land afterwards.
      machine.restore(machine.storage.copy(''))
      const [node, records] = dice.pick([...machine.storage.journals])
      const [number, bytes] = dice.pick([...records])
      const at = dice.below(bytes.length)
      records.set(number, bytes.with(at, bytes[at]! ^ (1 << dice.below(8))))
      this.world.trace(`machine ${machine.index + 1}`, `has a damaged record ${number} of ${node}`)
    })
  }

  /** A server deletes the list after Stop. */
  deleteList(machine: SimMachine): void {
    this.world.trace(`machine ${machine.index + 1}`, 'deletes the list')
    this.hearListed(machine)
    this.destroy(() => machine.restore(new Storage()))
  }

  protected override load(page: SimPage): void {
    super.load(page)
    if (page.home.isKeeper !== true) for (const keeper of this.keepers) keeper.open()
  }
}
