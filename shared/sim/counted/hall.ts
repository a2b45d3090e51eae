/** Browsers with a room whose only command counts. Its answers are numbers, and each may be given once (O1). */
import { Lives } from '../../copies/lives.ts'
import type { NodeId } from '../../host/ports.ts'
import { beginWith, storeFounder } from '../../life/new-nodes.ts'
import { plain } from '../../room/draft.ts'
import { replicationOf, RoomReplica, type Rules } from '../../room/room-replica.ts'
import { packGiven, type RoomAnswer } from '../../room/payload.ts'
import { roomKind } from '../../room/room-kind.ts'
import type { SimMachine } from '../machine.ts'
import { SimPage } from '../page.ts'
import { Browsers, FIRST } from '../parted/fleet.ts'

interface Counter {
  count: number
}

const START = plain<Counter>({ count: 0 }, 'start')
const COMMANDS: Rules['commands'] = { add: (state: Counter) => ++state.count }
const ADD = packGiven({ name: 'add', argument: null, by: 'somebody', version: 1 })
/** A page gives no more commands while this many wait. */
const WAITING_MAX = 20

export class Hall extends Browsers {
  readonly answers = new Set<unknown>()
  readonly #lives = new WeakMap<SimPage, Lives<RoomAnswer, RoomReplica>>()

  async foundRoom(machine: SimMachine): Promise<void> {
    const seat = machine.newTab(null)
    const page = new SimPage(this, machine, seat)
    const { disk, clock } = page.options
    const state = new RoomReplica(this.#replication, this.#rulesOf(page))
    state.begin(START, Math.round(clock.wall()))
    this.world.answered()
    await storeFounder(page.options, { cluster: FIRST }, (minting) => beginWith(disk, minting, state))
    page.crash()
    this.open(machine, seat)
  }

  /** Somebody gives the command in this page. */
  add(page: SimPage): void {
    page.deliver(() => {
      const life = this.lifeOf(page)
      if (life === null || life.proposals.count >= WAITING_MAX) return
      void life.submit(ADD).then((answer) => this.#answered(page, answer))
    })
  }

  lifeOf(page: SimPage): Lives<RoomAnswer, RoomReplica> | null {
    return this.#lives.get(page) ?? null
  }

  /** What each page shows. */
  get counts(): readonly number[] {
    return this.pages.map((page) => (this.lifeOf(page)?.replica.agreed as Counter | undefined)?.count ?? 0)
  }

  override stopped(page: SimPage, node: NodeId): void {
    this.world.after(1, () => {
      const phase = this.lifeOf(page)?.phase
      if (phase?.at === 'stopped') this.world.fail('no page stops', `${page.name} stopped ${node}: ${JSON.stringify(phase.why)}`)
    })
  }

  protected override load(page: SimPage): void {
    const replication = this.#replication
    page.load(
      (changed) => new Lives({ ...page.options, replication }, roomKind(replication, this.#rulesOf(page), page.name), { changed }).begin(),
      (life) => this.#lives.set(page, life),
    )
  }

  #answered(page: SimPage, [isRefused, answer]: RoomAnswer): void {
    if (isRefused === 1) return
    if (this.answers.has(answer)) this.world.fail('no two answers are the same number', `${page.name} was given ${String(answer)}, too`)
    this.answers.add(answer)
  }

  get #replication(): ReturnType<typeof replicationOf> {
    const { checksumEvery, sessions } = this.profile
    return replicationOf(1, { checksumEvery, sessions })
  }

  #rulesOf({ clock }: SimPage): Rules {
    return { version: 1, commands: COMMANDS, wall: () => clock.wall() }
  }
}
