/** When the oracle counts a command as stored, and so as lost if it is skipped. */
import { expect, test } from 'vitest'
import { SESSIONS } from '../../shared/limits.ts'
import { SKIP } from '../../shared/list-client/list-replica.ts'
import { sessionName } from '../../shared/replica/session-name.ts'
import { Oracle } from '../../shared/sim/oracle.ts'
import { Simulation } from '../../shared/sim/simulation.ts'

test.each([
  ['before', 'nothing is lost'],
  ['after', undefined],
])(
  'C18: for a command that reaches the outbox %s its number was skipped, the oracle reports: %s',
  (when, invariant) => {
    const simulation = new Simulation({ seed: 1, budget: 1, trace: null, drain: async () => {} })
    const [oracle, session, bytes] = [new Oracle(simulation, SESSIONS), sessionName(0, 'page'), Uint8Array.of(1)]
    const command = { header: { session, seq: 1, settled: 0 }, bytes: SKIP }
    oracle.submitted(session, 1, bytes)
    if (when === 'before') oracle.stored(session, 1, bytes)
    oracle.committed({ index: 1, term: 1, time: 0, body: { type: 'command', command } })
    oracle.stored(session, 1, bytes)
    oracle.checkNothingLost()
    expect(simulation.violation?.invariant).toBe(invariant)
  },
)
