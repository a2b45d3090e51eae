/** All mutants, by subject. */
import { CHECK_QUORUM } from './check-quorum.ts'
import { CLIENTS } from './clients.ts'
import { DURABILITY } from './durability.ts'
import { ELECTIONS } from './elections.ts'
import { FLOW } from './flow.ts'
import { COMMIT_INDEX } from './commit-index.ts'
import { GIVING_WAY } from './yielding.ts'
import { GONE } from './failure-hints.ts'
import { RECOVERY } from './recovery.ts'
import { JOURNAL } from './journal.ts'
import { KEEPING } from './keeper.ts'
import { LEAVING } from './leaving.ts'
import { LENDING } from './state-transfer.ts'
import { LINKS } from './links.ts'
import { SUPERVISOR } from './supervisor.ts'
import { LONG_LIVED } from './long-lived.ts'
import { MACHINE } from './machine.ts'
import { MEMBERSHIP } from './membership.ts'
import type { Mutant } from './mutant.ts'
import { PACE } from './adaptive-timeout.ts'
import { PUNCTUALITY } from './timer-lag.ts'
import { READS } from './reads.ts'
import { REPLICATION } from './replication.ts'
import { REST } from './idle.ts'
import { SESSIONS } from './sessions.ts'
import { SNAPSHOTS } from './snapshots.ts'
import { STATUS } from './status.ts'

export const SUBJECTS: Readonly<Record<string, readonly Mutant[]>> = {
  Elections: [...ELECTIONS, ...GIVING_WAY],
  'Check-quorum': CHECK_QUORUM,
  Pace: PACE,
  Rest: REST,
  Punctuality: PUNCTUALITY,
  'Who is gone': GONE,
  Replication: [...REPLICATION, ...COMMIT_INDEX],
  'Flow control': FLOW,
  Durability: DURABILITY,
  Snapshots: [...SNAPSHOTS, ...LENDING],
  Membership: [...MEMBERSHIP, ...RECOVERY],
  Leaving: LEAVING,
  'Lists that a server keeps': KEEPING,
  'Long uptime': LONG_LIVED,
  Clients: CLIENTS,
  Sessions: SESSIONS,
  Reads: READS,
  'The machine': MACHINE,
  'Journal and messages': JOURNAL,
  Links: LINKS,
  Supervisor: SUPERVISOR,
  'What is told': STATUS,
}

export const MUTANTS: readonly Mutant[] = Object.values(SUBJECTS).flat()
