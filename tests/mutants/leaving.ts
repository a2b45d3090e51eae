/** Mutants for bugs in leaving and in handing over. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const farewell = inFile('farewell')
const transfer = inFile('leaderTransfer')
const proposal = inFile('proposal')
const host = inFile('host')
const runner = inFile('nodeRunner')
const frames = inFile('farewellFrames')
const client = inFile('supervisor')

const FAREWELLS: readonly Mutant[] = [
  mutant(
    'a sole voter leaves its vote to its learners',
    'ours',
    farewell(
      'const newConfiguration = without(oldConfiguration, node.id)',
      'const rest = without(oldConfiguration, node.id)\n  const newConfiguration = rest.voters.length > 0 ? rest : { voters: rest.learners, learners: [] }',
      'withOwnRemoval',
    ),
  ),
  mutant(
    'a removal goes with a farewell while a change is in flight',
    'ours',
    farewell(
      '(!isChangeInFlight(node) || hasDurableTwoVoterConfiguration(node)) &&\n    newConfiguration.voters',
      '    newConfiguration.voters',
      'withOwnRemoval',
    ),
  ),
  mutant(
    'a removal goes with a farewell before an entry of the term is committed',
    'ours',
    farewell('    node.log.termAt(node.commitIndex) === node.currentTerm &&\n', '', 'withOwnRemoval'),
  ),
  mutant(
    'a removal goes with a farewell although the others have a majority without it',
    'etcd#10563',
    farewell(
      'return isQuorum(newConfiguration, getsRemoval) && !isQuorum(oldConfiguration, getsRemoval)',
      'return isQuorum(newConfiguration, getsRemoval)',
      'withOwnRemoval',
    ),
  ),
  mutant(
    'a removal goes with a farewell although too few nodes hear it to commit it',
    'ours',
    farewell(
      'return isQuorum(newConfiguration, getsRemoval) && !isQuorum(oldConfiguration, getsRemoval)',
      'return !isQuorum(oldConfiguration, getsRemoval)',
      'withOwnRemoval',
    ),
  ),
  mutant(
    'a farewell has no removal entry, so the last of two voters loses its quorum',
    'etcd#10563',
    farewell(
      'return isQuorum(newConfiguration, getsRemoval) && !isQuorum(oldConfiguration, getsRemoval)',
      'return getsRemoval(node.id)',
      'withOwnRemoval',
    ),
  ),
  mutant(
    'a removal is appended after a gap',
    'ours',
    farewell(
      'if (append === null || append.prevLogIndex + append.entries.length !== node.log.lastIndex) return farewell',
      'if (append === null) return farewell',
      'withOwnRemoval',
    ),
  ),
  mutant(
    "the farewell's save is performed",
    'ours',
    host(
      '    if (isForGood) transport.farewell(frames)\n',
      '    for (const { farewell } of frames) if (farewell.append !== null && sender) this.#runners.get(sender.id)?.keepLast(farewell.append.entries)\n    transport.farewell(frames)\n',
      'leave',
    ),
    runner(
      '  #moment(): Moment {\n',
      "  keepLast(sent: readonly Entry[]): void {\n    const { currentTerm: term, votedFor, commitIndex, log, saves } = this.#node\n    const entries = sent.filter(({ index }) => index > log.lastIndex)\n    if (entries.length === 0 || saves.inFlight !== null || this.#hintWrite !== null || saves.durable.lastIndex !== log.lastIndex) return\n    const record = ++this.#lastRecord\n    void this.#journal.append(record, encodeRecord(record, { kind: 'save', term, votedFor, commitIndex, from: log.lastIndex + 1, entries }), 'strict')\n  }\n\n  #moment(): Moment {\n",
    ),
  ),
  mutant(
    'a farewell of an older term moves its hearers',
    'ours',
    farewell(
      "if (farewell.term < node.currentTerm || node.role.name === 'leader') return",
      "if (node.role.name === 'leader') return",
      'handleFarewell',
    ),
  ),
  mutant(
    'the farewell of any node moves its hearers',
    'ours',
    farewell(
      'if (leader === null || !farewell.nodes.some((leaver) => leaver.node === leader)) return',
      'if (leader === null) return',
      'handleFarewell',
    ),
  ),
  mutant(
    'a leader that hears a farewell campaigns anew',
    'ours',
    farewell(
      " || node.role.name === 'leader') return\n  const leader = leaderOf(node)",
      ') return\n  const leader = leaderOf(node)',
      'handleFarewell',
    ),
  ),
  mutant(
    'all successors campaign at once',
    'ours',
    farewell('if (rank === 0) campaignNow', 'if (rank >= 0) campaignNow', 'handleFarewell'),
  ),
  mutant(
    'successors take turns as on a fast network',
    'arXiv 2507.15154',
    farewell(
      'Math.max(rank, 0) * paced(node, SUCCESSOR_STEP_MS)',
      'Math.max(rank, 0) * SUCCESSOR_STEP_MS',
      'successorDelay',
    ),
  ),
  mutant(
    'no successor campaigns at once',
    'ours',
    farewell("if (rank === 0) campaignNow(ctx, 'transfer')\n  else if", 'if', 'handleFarewell'),
  ),
  mutant(
    'a node that was silent for long becomes a successor',
    'ours',
    farewell(
      '&& aliveUntil(role, progress) > aliveCutoff',
      ' && aliveUntil(role, progress) > -aliveCutoff * Infinity',
      'successorsOf',
    ),
  ),
  mutant(
    'successors stand in any order',
    'ours',
    farewell('    .sort((a, b) => b.progress!.matchIndex - a.progress!.matchIndex)\n', '', 'successorsOf'),
  ),
  mutant(
    'a node of the same tab is made a successor',
    'ours',
    farewell(
      '({ id, progress }) => !isLeaving(id) && progress',
      '({ id, progress }) => id !== node.id && progress',
      'successorsOf',
    ),
    farewell(
      '[...successors, ...remainingMembers',
      '[...successors.filter((id) => remainingMembers.includes(id)), ...remainingMembers',
      'farewells',
    ),
  ),
  mutant(
    'a farewell leaves out the entries that were not acknowledged',
    'ours',
    farewell(
      'return fits(finalAppend) ? finalAppend : null',
      'return fits(finalAppend) && entries.length === 0 ? finalAppend : null',
      'finalAppendFor',
    ),
  ),
  mutant(
    'a farewell is larger than a closing tab can send',
    'ours',
    frames(
      'encode(candidate).length <= LIMITS.farewellBytes',
      'encode(candidate).length <= 1_000 * LIMITS.farewellBytes',
      'farewellFrames',
    ),
  ),
  mutant(
    'the nodes of a tab still run after its farewell',
    'ours',
    host(
      "    if (isForGood) transport.farewell(frames)\n    for (const runner of this.#runners.values()) runner.stop({ why: 'left' })",
      '    transport.farewell(frames)',
      'leave',
    ),
  ),
  mutant('a tab that left keeps its locks', 'ours', client('this.#heldLocks.releaseAll()', 'void 0', 'leave')),
  mutant('a tab lets its locks go and stays', 'ours', client('    this.host.leave(isForGood)\n', '', 'leave')),
]

const TRANSFERS: readonly Mutant[] = [
  mutant(
    'a node whose log is behind is told to lead',
    'openraft d000ee20 (#1805)',
    transfer(
      'if (isTimeoutNowSent || role.progress.get(to)?.matchIndex !== node.log.lastIndex) return',
      'if (isTimeoutNowSent) return',
      'advanceTransfer',
    ),
  ),
  mutant(
    'the chosen successor is told to lead again and again',
    'ours',
    transfer('if (isTimeoutNowSent || role', 'if (role', 'advanceTransfer'),
  ),
  mutant(
    'a transfer is never given up',
    'etcd 8b0d0e9',
    transfer('if (moment.now >= deadline || !isVoter', 'if (deadline < 0 || !isVoter', 'advanceTransfer'),
  ),
  mutant(
    'a transfer continues to a node that is no longer a voter',
    'etcd 8b0d0e9',
    transfer(
      'if (moment.now >= deadline || !isVoter(configurationOf(node), to)) {',
      'if (moment.now >= deadline) {',
      'advanceTransfer',
    ),
  ),
  mutant(
    'a learner is told to lead',
    'thesis 3.10',
    transfer(' || !isVoter(configurationOf(node), to)', '', 'beginTransfer'),
    transfer(
      'if (moment.now >= deadline || !isVoter(configurationOf(node), to)) {',
      'if (moment.now >= deadline) {',
      'advanceTransfer',
    ),
  ),
  mutant(
    'TimeoutNow carries the wrong term',
    'dragonboat 175f332',
    transfer('term: node.currentTerm, from', 'term: node.currentTerm - 1, from', 'advanceTransfer'),
  ),
  mutant(
    'proposals are taken during a transfer',
    'thesis 3.10',
    proposal(' || node.role.transfer !== null) return 0', ') return 0', 'appendCommands'),
  ),
]

export const LEAVING: readonly Mutant[] = [...FAREWELLS, ...TRANSFERS]
