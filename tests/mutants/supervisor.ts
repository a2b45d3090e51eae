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
    nodeState(
      'tabCluster === undefined || cluster === tabCluster',
      'tabCluster === undefined || cluster !== undefined',
      'stateOf',
    ),
  ),
  mutant(
    'the oldest log is taken first',
    'ours',
    decisions('|| compareLogs(b, a))\n}', '|| compareLogs(a, b))\n}', 'candidates'),
  ),
  mutant(
    'the node hosted before a reload is none to prefer',
    'ours',
    decisions('(node === rememberedNode ? 1 : 0)', '(node === rememberedNode ? 0 : 0)', 'isRemembered'),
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
      'compareLogs(record, lastOf(firstNode.saved)) > 0',
      'compareLogs(record, lastOf(firstNode.saved)) > Infinity',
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
      'isReachable(node) || (trustsHeld && heldLocks.has(nodeLock(node)))',
      'isReachable(node) || (trustsHeld && heldLocks.size < 0)',
      'countsAsRunning',
    ),
  ),
  mutant(
    'a held lock is trusted for ever',
    'ours',
    decisions(
      '(trustsHeld && heldLocks.has',
      '((trustsHeld || heldLocks.size > 0) && heldLocks.has',
      'countsAsRunning',
    ),
  ),
  mutant(
    'whatever is free is taken',
    'ours',
    decisions(
      'return missingVotes <= 0 || freeVoters.length < missingVotes ? [] : freeVoters.slice(0, missingVotes)',
      'return missingVotes < -99 ? [] : freeVoters.slice(0)',
      'nodesToAdopt',
    ),
  ),
  mutant(
    'nodes are taken that make no majority',
    'ours',
    decisions('missingVotes <= 0 || freeVoters.length < missingVotes ? []', 'missingVotes <= 0 ? []', 'nodesToAdopt'),
  ),
  mutant(
    'one too few is taken',
    'ours',
    decisions(
      'majorityOf(voters.length) - voters.filter(countsAsRunning).length',
      'majorityOf(voters.length) - 1 - voters.filter(countsAsRunning).length',
      'nodesToAdopt',
    ),
  ),
  mutant(
    'a tab that knows no configuration takes no node',
    'ours',
    decisions(
      'return best === undefined ? [] : [best.node]\n  }\n  const missingVotes',
      'return best === undefined || best.lastIndex > 0 ? [] : [best.node]\n  }\n  const missingVotes',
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
      'this.#waitingSince = now\n    this.#attempts++',
      '    this.#waitingSince = Infinity\n    this.#attempts++',
      'isDue',
    ),
  ),
  mutant(
    'a tab that leaves gets no time to come back',
    'ours',
    shortage(
      'Math.min(now - this.#waitingSince, sinceTabClosed) < delay',
      'Math.min(now - this.#waitingSince, Math.max(sinceTabClosed, delay)) < delay',
      'isDue',
    ),
  ),
]

const LOCKS: readonly Mutant[] = [
  mutant(
    'a node is opened without its lock',
    'ours',
    orphans(
      'if (!(await this.#heldLocks.take(nodeLock(node), 0))) {',
      'if (!(await this.#heldLocks.take(nodeLock(node), 0)) && timeout < 0) {',
      '#open',
    ),
  ),
  mutant(
    'a reload does not wait for the document it replaces',
    'ours',
    orphans(
      'this.#open(record, record.node === rememberedNode ? RELOAD_MS : 0)',
      'this.#open(record, record.node === rememberedNode ? 0 : 0)',
      '#openFirst',
    ),
  ),
  mutant(
    'a duplicated tab waits for the node of the first',
    'ours',
    orphans(
      'if (timeout === 0 || locks === null || (await locks.ask(node))) return NO_ORPHANS',
      'if (timeout === 0 || locks === null) return NO_ORPHANS',
      '#open',
    ),
  ),
  mutant(
    'the lock of a node that could not be opened is kept',
    'ours',
    orphans('this.#heldLocks.release(nodeLock(node))\n    const { error }', '    const { error }', '#open'),
  ),
  mutant(
    'the lock of a node that stopped is kept',
    'ours',
    client(
      'this.#heldLocks.release(nodeLock(node))\n    this.#publishHostedNodes()',
      '    this.#publishHostedNodes()',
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
    client('return opened.journal.close()', '', '#hostNode'),
  ),
  mutant(
    'a damaged journal is replaced by a new node',
    '@usex/raft',
    orphans(
      'return this.#retire(record, error.error)',
      'return this.#retire(record, error.error).then(() => NO_ORPHANS)',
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
    orphans("return { nodes: [], failure: { why: 'storage', error } }", 'return NO_ORPHANS', '#open'),
  ),
  mutant(
    'a node that lost its storage joins under its old id',
    'Vanlightly/raft-tlaplus; @usex/raft',
    newNodes('const node = randomId()', 'const node = options.remembered.get(room) ?? randomId()', 'createJoiningNode'),
  ),
  mutant(
    'a cloned node is adopted again at the next start',
    'ours',
    client("reason.why === 'copied'", "reason.why === 'broken' && reason.error === 0", '#handleStopped'),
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
      'if (lateMs > SUSPENDED_AFTER_MS - TICK_MS) this.host.suspended()',
      'if (lateMs > SUSPENDED_AFTER_MS * Infinity) this.host.suspended()',
      '#tick',
    ),
  ),
  mutant('the newest log is not remembered', 'ours', client('    this.#registryWriter.tick(now)\n', '', '#tick')),
]

export const SUPERVISOR: readonly Mutant[] = [...ORPHANS, ...LOCKS, ...OUTBOX, ...COPIES]
