/** A new phone plays without a signal, in several pages one after the other. No other device plays meanwhile. */
import { FAST } from '../encrypted/deployment.ts'
import type { Players } from './players.ts'
import type { Rounds } from './rounds.ts'

const RUN_IN_ORDER = "a single player's commands all run, in the order in which they were made"
/** By then a command is in the outbox. */
const STORED_AFTER = 500

/** Call while the room is kept. */
export async function playOfflineStretches(players: Players, rounds: Rounds): Promise<void> {
  const { deployment } = players
  const prng = deployment.simulation.prng('offline stretches')
  const phone = deployment.newMachine()
  const route = deployment.routeOf(phone.index)
  await rounds.gather(0)
  let tab = await players.open(phone, { keeper: 'server' })
  await players.agree([tab])
  await players.wait(2_000)
  const expected = [...tab.room!.state.played]
  let { turn } = tab.room!.state
  Object.assign(route, { up: 0, down: 0 })
  for (let stretch = prng.pick([3, 4, 6]); stretch > 0; stretch--) {
    for (let k = prng.pick([1, 1, 2, 3]); k > 0; k--) {
      const id = players.newId()
      expected.push(id)
      // A move is refused unless the one before it has run.
      if (prng.chance(0.5)) tab.do('move', [id, turn++])
      else tab.do('add', id)
    }
    await players.wait(STORED_AFTER)
    const how = prng.pick(['close', 'crash', 'freeze and close'])
    if (how === 'freeze and close') {
      tab.sleep(0)
      await players.wait(5_000)
      tab.thaw()
      await players.wait(100)
    }
    tab[how === 'crash' ? 'crash' : 'close']()
    await players.wait(prng.pick(how === 'crash' ? [100, 1_000] : [0, 20, 1_000]))
    tab = await players.open(phone, { keeper: 'server' })
  }
  deployment.cover('offline stretches')
  Object.assign(route, { up: FAST, down: FAST })
  await players.expect(
    'waiting commands are agreed',
    () => tab.room!.kept && tab.client!.proposals.count === 0,
    120_000,
  )
  await players.expect(RUN_IN_ORDER, () => tab.room!.state.played.join() === expected.join(), 1_000)
}
