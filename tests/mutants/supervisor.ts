/** Mutants for bugs in which nodes a tab hosts, and in telling nodes apart. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'
import { OUTBOX, COPIES } from './outbox.ts'

const decisions = inFile('adoption')
const nodeState = inFile('nodeState')
const orphans = inFile('orphans')
const client = inFile('supervisor')
const newNodes = inFile('createNode')
const held = inFile('heldLocks')
const shortage = inFile('adoption')

const ORPHANS: readonly Mutant[] = [
  mutant('a retired node is taken', 'ours', nodeState("  if (retired) return 'retired'\n", '', 'stateOf')),
  mutant(
    'a node of another cluster is taken',
    'ours',
    nodeState('here === undefined || cluster === here', 'here === undefined || cluster !== undefined', 'stateOf'),
  ),
  mutant(
    'the oldest log is taken first',
    'ours',
    decisions('|| compareLogs(b, a))\n}', '|| compareLogs(a, b))\n}', 'candidates'),
  ),
  mutant(
    'the node hosted before a reload is none to prefer',
    'ours',
    decisions('(node === remembered ? 1 : 0)', '(node === remembered ? 0 : 0)', 'isRemembered'),
  ),
  mutant(
    'logs are compared by length',
    'yldio/skiff lib/states/base.js:157',
    decisions(
      'return a.lastTerm - b.lastTerm || a.lastIndex - b.lastIndex',
      'return a.lastIndex - b.lastIndex || a.lastTerm - b.lastTerm',
      'compareLogs',
    ),
  ),
  mutant(
    'a copy that is known to be old is shown first',
    'ours',
    orphans(
      'compareLogs(record, lastOf(alive.saved)) > 0',
      'compareLogs(record, lastOf(alive.saved)) > Infinity',
      'openAtStart',
    ),
  ),
  mutant(
    'the others that a majority needs are left where they are',
    'ours',
    client('      if (more !== null) void this.#adopt(more)\n', '      void more\n', '#openStored'),
  ),
  mutant(
    'a node whose lock another tab holds is no reason to wait',
    'ours',
    decisions(
      'isHere(node) || (trustsHeld && held.has(nodeLock(node)))',
      'isHere(node) || (trustsHeld && held.size < 0)',
      'isProvided',
    ),
  ),
  mutant(
    'a held lock is trusted for ever',
    'ours',
    decisions('(trustsHeld && held.has', '((trustsHeld || held.size > 0) && held.has', 'isProvided'),
  ),
  mutant(
    'whatever is free is taken',
    'ours',
    decisions(
      'return missing <= 0 || useful.length < missing ? [] : useful.slice(0, missing)',
      'return missing < -99 ? [] : useful.slice(0)',
      'nodesToAdopt',
    ),
  ),
  mutant(
    'nodes are taken that make no majority',
    'ours',
    decisions('missing <= 0 || useful.length < missing ? []', 'missing <= 0 ? []', 'nodesToAdopt'),
  ),
  mutant(
    'one too few is taken',
    'ours',
    decisions(
      'majorityOf(voters.length) - voters.filter(isProvided).length',
      'majorityOf(voters.length) - 1 - voters.filter(isProvided).length',
      'nodesToAdopt',
    ),
  ),
  mutant(
    'a tab that knows no configuration takes no node',
    'ours',
    decisions(
      'return best === undefined ? [] : [best.node]\n  }\n  const missing',
      'return best === undefined || best.lastIndex > 0 ? [] : [best.node]\n  }\n  const missing',
      'nodesToAdopt',
    ),
  ),
  mutant(
    'without a leader for long nothing more is taken',
    'ours',
    shortage(
      'this.#isUrgent = this.#leaderlessSince !== null && now',
      'this.#isUrgent = this.#leaderlessSince === -1 && now',
      'isDue',
    ),
  ),
  mutant(
    'a tab looks for missing nodes only once',
    'ours',
    shortage(
      '    this.#since = now\n    this.#attempts++',
      '    this.#since = Infinity\n    this.#attempts++',
      'isDue',
    ),
  ),
  mutant(
    'a tab that leaves gets no time to come back',
    'ours',
    shortage(
      'Math.min(now - this.#since, quiet) < delay',
      'Math.min(now - this.#since, Math.max(quiet, delay)) < delay',
      'isDue',
    ),
  ),
]

const LOCKS: readonly Mutant[] = [
  mutant(
    'a node is opened without its lock',
    'ours',
    orphans(
      'if (!(await this.#held.take(nodeLock(node), 0))) {',
      'if (!(await this.#held.take(nodeLock(node), 0)) && timeout < 0) {',
      '#open',
    ),
  ),
  mutant(
    'a reload does not wait for the document it replaces',
    'ours',
    orphans(
      'this.#open(record, record.node === mine ? RELOAD_MS : 0)',
      'this.#open(record, record.node === mine ? 0 : 0)',
      '#openFirst',
    ),
  ),
  mutant(
    'a duplicated tab waits for the node of the first',
    'ours',
    orphans(
      'if (timeout === 0 || locks === null || (await locks.ask(node))) return NONE',
      'if (timeout === 0 || locks === null) return NONE',
      '#open',
    ),
  ),
  mutant(
    'the lock of a node that could not be opened is kept',
    'ours',
    orphans('    this.#held.release(nodeLock(node))\n    const { error }', '    const { error }', '#open'),
  ),
  mutant(
    'the lock of a node that stopped is kept',
    'ours',
    client(
      '    this.#held.release(nodeLock(node))\n    this.#updateAnswers()',
      '    this.#updateAnswers()',
      '#handleStopped',
    ),
  ),
  mutant(
    'a lock that is granted after the farewell is kept',
    'ours',
    held('if (this.#isClosed) lock.release()\n    else this', 'this', 'take'),
  ),
  mutant(
    'a node that is opened after the farewell runs',
    'ours',
    client('      return alive.journal.close()\n', '', '#hostNode'),
  ),
  mutant(
    'a damaged journal is replaced by a new node',
    '@usex/raft',
    orphans(
      'return this.#retire(record, error.error)',
      'return this.#retire(record, error.error).then(() => NONE)',
      '#open',
    ),
  ),
  mutant(
    'a damaged journal is not retired',
    'ours',
    orphans(
      '    await this.#options.registry.putNode({ ...record, lastTerm: 0, lastIndex: 0, retired: true, isCopied })\n',
      '',
      '#retire',
    ),
  ),
  mutant(
    'a journal that was rolled back is used',
    '@usex/raft',
    inFile('journalReplay')('if (incarnation < remembered)', 'if (incarnation < Math.min(remembered, 0))'),
  ),
  mutant(
    'a disk that does not answer is passed over',
    '@usex/raft',
    orphans("return { nodes: [], failure: { why: 'storage', error } }", 'return NONE', '#open'),
  ),
  mutant(
    'a node that lost its storage joins under its old id',
    'Vanlightly/raft-tlaplus; @usex/raft',
    newNodes('const node = randomId()', 'const node = options.remembered.get(room) ?? randomId()', 'createJoiningNode'),
  ),
  mutant(
    'a cloned node is adopted again at the next start',
    'ours',
    client("stopped.why === 'copied'", "stopped.why === 'broken' && stopped.error === 0", '#handleStopped'),
  ),
  mutant(
    'a tab does not answer for the nodes it hosts',
    'ours',
    client(
      'this.#options.locks?.answerFor(this.host.hosted.map(({ id }) => id))',
      'this.#options.locks?.answerFor([])',
    ),
  ),
  mutant(
    'a new node replaces one that is damaged',
    'ours',
    client(
      "this.#phase.at !== 'looking' || this.host.main !== null) return",
      'this.host.main !== null) return',
      '#join',
    ),
  ),
  mutant(
    'a sleep is not noticed',
    'ours',
    client(
      'if (late > SLEPT_MS - TICK_MS) this.host.suspended()',
      'if (late > SLEPT_MS * Infinity) this.host.suspended()',
      '#tick',
    ),
  ),
  mutant('the newest log is not remembered', 'ours', client('    this.#registryWriter.tick(now)\n', '', '#tick')),
]

export const SUPERVISOR: readonly Mutant[] = [...ORPHANS, ...LOCKS, ...OUTBOX, ...COPIES]
