/** Mutants for bugs in what is durable: saves, the runner that performs them, and what a start begins with. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const saves = inFile('persistence')
const election = inFile('election')
const replication = inFile('replication')
const follow = inFile('follower')
const node = inFile('node')
const runner = inFile('nodeRunner')

const OWN_COUNT = 'voter === id ? saves.durable.lastIndex : (role.progress.get(voter)?.matchIndex ?? 0),\n  )\n  if'
const COUNTS_UNSAVED =
  'voter === id && saves.durable.lastIndex >= 0 ? log.lastIndex : (role.progress.get(voter)?.matchIndex ?? 0),\n  )\n  if'

const SAVES: readonly Mutant[] = [
  mutant(
    'the vote is never saved',
    'liferaft index.js',
    saves(
      'return { number: saveNumber, term, votedFor, commitIndex, from: fromIndex,',
      'return { number: saveNumber, term, votedFor: null, commitIndex, from: fromIndex,',
      'issueSave',
    ),
  ),
  mutant(
    'a vote is answered before it is saved',
    'jraft 9f6f5dc2 (#1243, result of persist ignored)',
    election('else sendWhenDurable(ctx, reply)', 'else send(ctx, reply)', 'sendVoteReply'),
  ),
  mutant(
    "votes are asked for before the term and the node's own vote are saved",
    'jraft 5222f3ff (#1245)',
    election(
      'sendWhenDurable(ctx, { ...voteRequest(ctx, to, node.currentTerm), preVote: false, reason, from: node.id })',
      'send(ctx, { ...voteRequest(ctx, to, node.currentTerm), preVote: false, reason, from: node.id })',
      'campaignNow',
    ),
  ),
  mutant(
    'entries are acknowledged before they are saved',
    'jraft 9f6f5dc2 (#1243, result of persist ignored)',
    follow('if (result.success) sendWhenDurable(ctx, reply)', 'if (result.success) send(ctx, reply)', 'respond'),
  ),
  mutant(
    'an ack waits only for a save that began in the same step',
    'ours',
    saves('return saveInFlight?.number ?? null', 'return null', 'requiredSave'),
  ),
  mutant(
    'an ack waits for the save in flight, not for the next one',
    'ours',
    saves(
      'if (hasUnsavedChanges(ctx)) return lastIssuedSave.number + 1\n  return saveInFlight?.number ?? null',
      'return saveInFlight?.number ?? (hasUnsavedChanges(ctx) ? lastIssuedSave.number + 1 : null)',
      'requiredSave',
    ),
  ),
  mutant(
    "a candidate's own vote counts before it is durable",
    'ours',
    election(
      'const isOwnVoteDurable = saves.durable.term === currentTerm && saves.durable.votedFor === id',
      'const isOwnVoteDurable = saves.durable.term >= 0 && currentTerm > 0',
      'hasWon',
    ),
  ),
  mutant(
    '... and no invariant of the leader notices',
    'ours',
    election(
      'const isOwnVoteDurable = saves.durable.term === currentTerm && saves.durable.votedFor === id',
      'const isOwnVoteDurable = saves.durable.term >= 0 && currentTerm > 0',
      'hasWon',
    ),
    inFile('invariants')(
      "assert(durable.term === node.currentTerm, 'a leader is durable in its term')",
      'void durable',
    ),
  ),
  mutant(
    'a leader counts itself for entries that it has not saved',
    'etcd 437bcb8',
    replication(OWN_COUNT, COUNTS_UNSAVED, 'advanceCommitIndex'),
  ),
  mutant(
    'a leader counts itself for entries that it has not saved, if it is the only voter',
    'etcd 437bcb8',
    replication(
      OWN_COUNT,
      OWN_COUNT.replace(
        'saves.durable.lastIndex',
        '(configurationOf(node).voters.length === 1 ? log.lastIndex : saves.durable.lastIndex)',
      ),
      'advanceCommitIndex',
    ),
  ),
  mutant(
    'entries that were cut off count as durable when their save is done',
    'etcd 897e1cf',
    replication('forgetDurable(ctx, lastMatchingIndex)', '', 'mergeEntries'),
    replication("import { forgetDurable } from './persistence.ts'\n", ''),
  ),
  mutant(
    '... and a save that begins below what is durable does not lower it either',
    'etcd 897e1cf',
    replication('forgetDurable(ctx, lastMatchingIndex)', '', 'mergeEntries'),
    replication("import { forgetDurable } from './persistence.ts'\n", ''),
    saves(
      'durable: { ...durableState, lastIndex: Math.min(durableState.lastIndex, divergenceIndex - 1) }',
      'durable: durableState',
      'issueSave',
    ),
    inFile('invariants')(
      "assert(after.saves.durable.lastIndex <= after.log.lastIndex, 'only what is in the log counts as durable')",
      '',
    ),
  ),
  mutant(
    'a new vote alone is not worth a save',
    '@ruvector/raft',
    saves('node.votedFor !== lastIssuedSave.votedFor ||', '', 'hasUnsavedChanges'),
  ),
  mutant(
    'a new term alone is not worth a save',
    '@ruvector/raft',
    saves('node.currentTerm !== lastIssuedSave.term ||', '', 'hasUnsavedChanges'),
  ),
  mutant(
    'new entries alone are not worth a save',
    'ours',
    saves('|| node.log !== lastIssuedSave.log', '', 'hasUnsavedChanges'),
  ),
  mutant(
    'a save holds the added entries, not the replaced ones',
    'ours',
    saves(
      'log.divergence(lastIssuedSave.log)',
      'Math.min(lastIssuedSave.log.lastIndex, log.lastIndex) + 1',
      'issueSave',
    ),
  ),
  mutant(
    'two saves are in flight',
    'ours',
    saves(
      'if (saveInFlight !== null || !hasUnsavedChanges(ctx)) return null',
      'if (!hasUnsavedChanges(ctx)) return null',
      'issueSave',
    ),
  ),
  mutant(
    'a save done makes durable whatever is in the log by now',
    'etcd 897e1cf',
    saves(
      'inFlight: null, durable: { term, votedFor, lastIndex } }',
      'inFlight: null, durable: { term, votedFor, lastIndex: Math.max(lastIndex, node.log.lastIndex) } }',
      'saveDone',
    ),
  ),
  mutant(
    'a save done makes durable whatever term and vote are by now',
    'ours',
    saves(
      'inFlight: null, durable: { term, votedFor, lastIndex } }',
      'inFlight: null, durable: { ...{ term, votedFor }, term: node.currentTerm, votedFor: node.votedFor, lastIndex } }',
      'saveDone',
    ),
  ),
]

const STARTS: readonly Mutant[] = [
  mutant(
    'a restart forgets its vote',
    'liferaft index.js',
    node('settings,\n    currentTerm,\n    votedFor', 'settings,\n    currentTerm,\n    votedFor: null', 'start'),
  ),
  mutant(
    'a restart forgets its term',
    '@usex/raft',
    node(
      'settings,\n    currentTerm,\n    votedFor',
      'settings,\n    currentTerm: log.lastTerm,\n    votedFor: null',
      'start',
    ),
  ),
  mutant(
    'a restart knows the configurations that were committed only',
    'etcd e6ce296 (#12134), issues #7280, #11284',
    node(
      'configurations: configurationsIn(durableState.entries, snapshot)',
      'configurations: configurationsIn(durableState.entries.slice(0, durableState.commitIndex))',
      'start',
    ),
  ),
  mutant(
    'a restart takes all it stored for committed',
    'ours',
    node('commitIndex: durableState.commitIndex,', 'commitIndex: durableState.entries.length,', 'start'),
  ),
  mutant(
    'a restart campaigns at once',
    'ours',
    node('deadline: moment.now + electionTimeout(settings, moment)', 'deadline: moment.now', 'start'),
  ),
]

const RELEASE = "return this.stop({ why: 'storage', error })\n      this.#release(number)\n      this.deliver"
const RETRY = 'if (hasAborted) return error'

const RUNNERS: readonly Mutant[] = [
  mutant(
    'messages that wait for a save leave when the save begins',
    'jraft 9f6f5dc2 (#1243, result of persist ignored)',
    runner(
      'void this.#append(write).then((error) => {',
      'this.#release(number)\n    void this.#append(write).then((error) => {',
      '#write',
    ),
  ),
  mutant(
    'a save counts as done when it begins',
    'etcd 437bcb8',
    runner(
      'void this.#append(write).then((error) => {',
      "this.#release(number)\n    this.deliver([{ type: 'saved', number }])\n    void this.#append(write).then((error) => {",
      '#write',
    ),
    runner(RELEASE, "return this.stop({ why: 'storage', error })\n      if (number < 0) this.deliver", '#write'),
  ),
  mutant(
    'a save that failed counts as done',
    'jraft 9f6f5dc2 (#1243, result of persist ignored)',
    runner("if (error !== null) return this.stop({ why: 'storage', error })", 'void error', '#write'),
  ),
  mutant(
    'a save that failed once stops the node',
    'openraft 19f2f037',
    runner(RETRY, 'if (hasAborted || error.why.length > 0) return error', '#append'),
  ),
  mutant(
    'a save that failed is tried under the next number',
    'ours',
    runner('const write = ()', 'let again = 0\n    const write = ()', '#write'),
    runner('this.#journal.append(first, records[0]!', 'this.#journal.append(first + again++, records[0]!', 'write'),
  ),
  mutant(
    'a number that is taken counts as saved',
    'ours',
    runner("if (error.type === 'collision') return error", "if (error.type === 'collision') return null", '#append'),
  ),
  mutant(
    'a waiting message is sent although its term is over',
    'ours',
    runner('.filter(({ term }) => term >= this.#node.currentTerm)', '', '#release'),
  ),
  mutant(
    'messages that wait for a later save leave with this one',
    'ours',
    runner('after !== null && after <= number)', 'after !== null && after <= number + 1)', '#release'),
  ),
  mutant(
    'a hint is written beside a save',
    'ours',
    runner('saves.inFlight === null && this.#hintWrite', 'this.#hintWrite', '#isHintDue'),
  ),
  mutant(
    'a save does not wait for the hint before it',
    'ours',
    runner(
      'if (this.#hintWrite === null) return this.#write(save)',
      'if (this.#hintWrite !== undefined) return this.#write(save)',
      '#save',
    ),
  ),
  mutant(
    'the number of a hint that failed is skipped',
    'ours',
    runner('else if (error !== null) this.#lastRecord--', 'else this.#hintWrite = null', '#writeHint'),
  ),
  mutant(
    'no hint is ever written',
    'ours',
    runner('if (output.save === null) this.#scheduleHint()', '', '#handleOutput'),
  ),
  mutant(
    'a hint that collided is ignored',
    'ours',
    runner(
      "if (error?.type === 'collision') this.stop({ why: 'storage', error })",
      "if (error?.type === 'collision') this.#hintWrite = null",
      '#writeHint',
    ),
  ),
  mutant(
    'a broken rule is overlooked',
    'ours',
    runner("this.stop({ why: 'broken', error })\n    }\n  }\n\n  #sendNow", 'void error\n    }\n  }\n\n  #sendNow'),
  ),
  mutant(
    'a node continues after it was stopped',
    'ours',
    runner(
      'if (this.#stopped !== null || this.#isFrozen) return\n    for (const input of inputs)',
      'for (const input of inputs)',
      'deliver',
    ),
    runner(
      'this.#isStepDue = false\n    if (this.#stopped !== null || this.#isFrozen) return\n',
      'this.#isStepDue = false\n',
      '#step',
    ),
    runner('if (this.#stopped !== null) return\n    const due', 'const due', '#release'),
    runner('if (this.#stopped !== null) return\n    const first', 'const first', '#write'),
    runner('    this.#cancelWake?.()\n    this.#journal.close()\n', '', 'stop'),
  ),
  mutant(
    'an observer is called before the messages are sent',
    'ours',
    runner('      this.#sendNow(output.send)\n', '', '#step'),
    runner(
      '      this.#handleOutput(output)\n',
      '      this.#sendNow(output.send)\n      this.#handleOutput(output)\n',
      '#step',
    ),
  ),
  mutant(
    'a save begins before messages that need no save leave',
    'ours',
    runner('      this.#sendNow(output.send)\n', '', '#step'),
    runner(
      '      this.#handleOutput(output)\n',
      '      this.#handleOutput(output)\n      this.#sendNow(output.send)\n',
      '#step',
    ),
  ),
  mutant(
    'timer deadlines are computed but not scheduled',
    'ours',
    runner('if (at >= this.#wakeAt) return', 'if (at >= this.#wakeAt || at > 0) return', '#setTimer'),
  ),
]

export const DURABILITY: readonly Mutant[] = [...SAVES, ...STARTS, ...RUNNERS]
