/**
 * Mutants for bugs in sessions that expire: a command takes effect twice, replicas differ, or a user is told something
 * unknown.
 */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const sessions = inFile('sessions')
const replica = inFile('replica')
const proposals = inFile('proposals')
const gate = inFile('admission')
const applying = inFile('applier')
const left = inFile('abandonedSessions')
const trace = inFile('wasApplied')

export const SESSIONS: readonly Mutant[] = [
  mutant(
    'an unknown session always begins anew',
    'thesis 6.3',
    sessions('if (isFromFuture || this.isExpired(session))', 'if (isFromFuture)', 'classify'),
  ),
  mutant(
    'sessions expire by the clock of each tab',
    'thesis 6.3',
    replica('this.#sessions.expire(this.#time)', 'this.#sessions.expire(Date.now())', 'applyEntry'),
  ),
  mutant(
    'a snapshot leaves out which session was forgotten last',
    'thesis 6.3',
    replica('{ forgottenAt: this.#sessions.forgottenAt }', '{ forgottenAt: null }', '#state'),
  ),
  mutant(
    'a snapshot holds which session was forgotten last, but it is not read',
    'ours',
    sessions('sessions.#forgottenAt = forgottenAt', 'void forgottenAt', 'restore'),
  ),
  mutant(
    'sessions expire below the level that introduced expiry',
    'ours',
    sessions('if (!this.#isExpiring) return\n', '', 'expire'),
  ),
  mutant(
    'a session restored from a snapshot never expires',
    'ours',
    sessions('    sessions.beginExpiry()\n', '', 'restore'),
  ),
  mutant(
    'the oldest session is forgotten, not the one used longest ago',
    'thesis 6.3',
    sessions('if (this.#isExpiring) this.#sessions.delete(header.session)\n', '', 'record'),
  ),
  mutant(
    'a level raised late forgets in the order in which sessions were first seen',
    'ours',
    sessions('.sort(([, a], [, b]) => a.usedAt - b.usedAt)', '', 'beginExpiry'),
  ),
  mutant(
    'one session too many is forgotten',
    'ours',
    sessions('this.#sessions.size <= this.#limits.count', 'this.#sessions.size < this.#limits.count', 'expire'),
  ),
  mutant(
    'a session that began just when the last forgotten one was used counts as newer',
    'ours',
    sessions(
      'sessionCreatedAt(session) <= this.#forgottenAt',
      'sessionCreatedAt(session) < this.#forgottenAt',
      'isExpired',
    ),
  ),
  mutant(
    'a session may be born in the future',
    'ours',
    sessions('sessionCreatedAt(session) > time', 'sessionCreatedAt(session) > time + Infinity', 'classify'),
  ),
  mutant(
    'an expired command is given again under a new session',
    'thesis 6.3',
    proposals(
      'this.applied(waiting.session, waiting.seq, replica.decide(waiting), now)',
      '{\n      this.#markAgreed(waiting.session, waiting.seq, now)\n      if (this.isOwn(waiting.session)) this.#own = newQueue(sessionName(replica.time, ownerOf(waiting.session)))\n      void this.submit(waiting.bytes, waiting.since)\n    }\n',
      'expire',
    ),
  ),
  mutant(
    "if several sessions expire, only the tab's own one is settled",
    'ours',
    proposals(
      '[...this.#older, this.#own].filter(({ session }) => replica.isExpired(session))',
      '[this.#own].filter(({ session }) => replica.isExpired(session))',
      'expire',
    ),
  ),
  mutant(
    'a page starts another session while commands are in flight',
    'ours',
    proposals(
      'if (waiting.size > 0 || !replica.isStale(session)) return',
      'if (!replica.isStale(session)) return',
      'expire',
    ),
  ),
  mutant(
    'a page keeps using a session that may expire',
    'ours',
    proposals('if (waiting.size > 0 || !replica.isStale(session)) return', 'if (waiting.size >= 0) return', 'expire'),
  ),
  mutant(
    'a page begins its session anew under the same name',
    'ours',
    proposals('if (sessionCreatedAt(next) > sessionCreatedAt(session)) ', '', 'expire'),
  ),
  mutant(
    "commands of a page's old session stay in the outbox",
    'ours',
    proposals('else if (before.last > 0) this.#store.drop(before.session)\n', '', 'beginSession'),
  ),
  mutant(
    'the leader appends commands of an expired session',
    'ours',
    gate("if (this.#replica.isExpired(session)) return 'known'\n", '', '#check'),
  ),
  mutant(
    'after a snapshot, expired sessions are not noticed',
    'ours',
    applying(
      'proposals.restored(replica, clock.now())\n    proposals.expire(replica, clock.now())',
      'proposals.restored(replica, clock.now())',
      'restore',
    ),
  ),
  mutant(
    'if a page left two sessions, only one is settled',
    'ours',
    left('of inSessionOrder(abandoned)', 'of inSessionOrder(abandoned).slice(0, 1)', 'takeOver'),
  ),
  mutant(
    'commands of a session that expired before it was taken over wait for ever',
    'ours',
    left('      this.#proposals.expire(this.#replica, clock.now())\n', '', 'takeOver'),
  ),
  mutant(
    'an expired command that the list shows is said to be unknown',
    'ours',
    trace("slot === null || (command.type !== 'add' &&", "slot !== null || (command.type !== 'add' &&", 'inferResult'),
  ),
  mutant(
    'an expired command counts as applied though another user made the same change',
    'ours',
    trace(
      "(command.type !== 'add' && slot.setBy[COMMANDS[command.type].sets] !== id)",
      "(command.type !== 'add' && slot.setBy[COMMANDS[command.type].sets] === '')",
      'inferResult',
    ),
  ),
]
