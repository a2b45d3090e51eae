/** Mutants that make a command count twice, not at all, or differently from tab to tab. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'
import { LISTS } from './list-machine.ts'
import { PROPOSERS } from './proposers.ts'

const sessions = inFile('sessions')
const replica = inFile('replica')
const gate = inFile('admission')
const core = inFile('proposal')
const machine = inFile('stateMachine')

const GAP_APPLIED = sessions(
  "seq > last + 1) return { type: 'gap', expected: last + 1 }\n    if (seq === last + 1)",
  "seq < 1) return { type: 'gap', expected: last + 1 }\n    if (seq > last)",
  'classify',
)
const REPEAT_APPLIED = sessions('if (seq === last + 1)', 'if (seq >= last && seq > 0)', 'classify')
const GAP_PASSES = gate('if (seq > lastSeq + 1) return', 'if (seq < 0) return', '#check')
const REPEAT_PASSES = gate('seq <= lastSeq ||', '', '#check')

const REPLICAS: readonly Mutant[] = [
  mutant('a sequence number may be skipped', 'thesis 6.3', GAP_APPLIED),
  mutant('a sequence number may be skipped, and the leader lets it pass', 'thesis 6.3', GAP_APPLIED, GAP_PASSES),
  mutant('a repeated command is applied again', 'thesis 6.3', REPEAT_APPLIED),
  mutant('a repeated command is applied again, and the leader appends it', 'thesis 6.3', REPEAT_APPLIED, REPEAT_PASSES),
  mutant(
    'a repeat gets the result of another command',
    'thesis 6.3',
    sessions(
      'state.results[seq - state.settled - 1]',
      'state.results[Math.max(seq - state.settled - 2, 0)]',
      'classify',
    ),
  ),
  mutant(
    'a result is forgotten one command too early',
    'thesis 6.3',
    sessions('seq <= state.settled) return', 'seq <= state.settled + 1) return', 'classify'),
  ),
  mutant(
    'a command acknowledges its own result',
    'thesis 6.3',
    sessions('Math.min(header.settled, header.seq - 1)', 'Math.max(header.settled, header.seq)', 'confirmResults'),
  ),
  mutant(
    'results are kept for ever',
    'thesis 6.3',
    sessions(
      'session.results.splice(0, settled - session.settled)\n    session.settled = settled',
      'void settled',
      'confirmResults',
    ),
  ),
  mutant(
    'a snapshot leaves out the results of clients',
    'thesis 6.3',
    sessions('name, last, settled, usedAt, [...results]', 'name, last, last, usedAt, []', 'snapshot'),
  ),
  mutant(
    'a command of the future is skipped',
    'ours',
    replica(
      "if (!applied.known) return { type: 'stopped', stop: { type: 'unknown-command' } }",
      "if (!applied.known) return { type: 'none' }",
      '#applyNext',
    ),
  ),
  mutant(
    'a command of the future is refused',
    'ours',
    machine('return { known: false }', "return { known: true, result: { ok: false, reason: 'malformed' } }"),
  ),
  mutant(
    'a level that this build does not know counts as its own',
    'ours',
    replica(
      "if (!reaches(this.levels, level)) return { type: 'stopped', stop: { type: 'level', level } }\n",
      '',
      '#raiseLevel',
    ),
  ),
  mutant(
    'commands are applied at a level that this build does not have',
    'ours',
    replica(
      "if (!this.#supports(this.#level)) return { type: 'stopped', stop: { type: 'level', level: this.#level } }\n",
      '',
      '#applyNext',
    ),
  ),
  mutant('a level may fall', 'ours', replica('joinLevels(this.#level, loggedLevel)', 'loggedLevel', '#raiseLevel')),
  mutant(
    'a replica that stopped still applies entries',
    'ours',
    replica("if (outcome.type === 'stopped') this.#stop = outcome.stop\n    else", '', 'applyEntry'),
  ),
  mutant(
    'log time may fall from entry to entry',
    'ours',
    replica('if (entry.time > this.#time) this.#time', 'this.#time', 'applyEntry'),
  ),
  mutant(
    'each tab applies commands with its own log time',
    'ours',
    replica('{ session, seq, time: this.#time }', '{ session, seq: seq + 0 * this.#time, time: 0 }', '#applyNext'),
  ),
  mutant(
    'entries may be applied with gaps',
    'hashicorp 59ac4df',
    replica(
      "assert(entry.index === this.#lastApplied + 1, 'entries are applied in the order of the log, without gaps')",
      "assert(entry.index > 0, '')",
      'applyEntry',
    ),
  ),
]

const GATES: readonly Mutant[] = [
  mutant('the leader lets a gap pass', 'ours', GAP_PASSES),
  mutant('the leader appends commands that it has already', 'ours', REPEAT_PASSES),
  mutant(
    'the leader checks only applied commands for duplicates',
    'ours',
    gate(
      'Math.max(this.#appendedSeqs.get(session) ?? 0, this.#replica.lastSeq(session))',
      'this.#replica.lastSeq(session)',
      '#lastSeq',
    ),
  ),
  mutant(
    'the leader checks only the commands that it appended itself for duplicates',
    'ours',
    gate('if (this.#term !== node.currentTerm) {', 'if (this.#term === 0) {', '#scan'),
  ),
  mutant(
    'the leader reads nothing of its log',
    'ours',
    gate(
      'for (let index = Math.max(this.#scannedIndex, node.log.base.index) + 1; index <= node.log.lastIndex; index++) {',
      'for (let index = node.log.lastIndex + 1; index <= node.log.lastIndex; index++) {',
      '#scan',
    ),
  ),
  mutant(
    'the leader of a room builds on commands that never entered its log',
    'ours',
    gate('turn: logState }', 'turn: this.#states.turn ?? logState }', '#scan'),
  ),
  mutant(
    'the leader of a room builds only on what is applied',
    'ours',
    gate('logState = leaderExecution?.follow(logState, body.command.bytes)', 'void body', '#scan'),
  ),
  mutant(
    'of commands in one turn each is judged alone',
    'ours',
    gate('    stepSeqs.set(session, seq)\n', '', 'admitCommands'),
  ),
  mutant(
    'the leader appends commands that no replica can apply',
    'ours',
    gate('if (this.#replica.isValid(bytes)) return null', 'if (true) return null', '#check'),
  ),
  mutant(
    'a client that sent a gap is told so once for each command after it',
    'ours',
    gate("if (refusal.reason !== 'gap' || !gapSessions.has(session))", '', 'admitCommands'),
  ),
  mutant(
    'a gap names the wrong place',
    'ours',
    gate("reason: 'gap', expected: lastSeq + 1 }", "reason: 'gap', expected: seq }", '#check'),
  ),
  mutant(
    'commands are sent on and on',
    'ours',
    core(
      'for (const { header } of commands.slice(appendCommands(ctx, commands))) {\n    const',
      "  const leader = leaderOf(node)\n  if (leader !== null && leader !== node.id) return send(ctx, { type: 'Propose', to: leader, term: node.currentTerm, commands })\n  for (const { header } of commands.slice(appendCommands(ctx, commands))) {\n    const",
      'handlePropose',
    ),
  ),
  mutant(
    'any number of entries may be uncommitted',
    'ours',
    core('commands.slice(0, acceptedCount)', 'commands.slice(0, Math.max(acceptedCount, Infinity))', 'appendCommands'),
  ),
  mutant(
    'committed entries count as uncommitted',
    'etcd a370b6f',
    core('(log.lastIndex - commitIndex)', 'log.lastIndex', 'capacityOf'),
  ),
  mutant(
    'without a known leader, a client gets no answer',
    'ours',
    core(
      'ctx.refused.push({ session: header.session, seq: header.seq, reason: refusalReason(node), expected: 0 })',
      'void [header, refusalReason(node)]',
      'propose',
    ),
  ),
  mutant(
    'a node that is not the leader does not say so',
    'ours',
    core(
      "send(ctx, { type: 'ProposeRefused', to: from, term, session, seq, reason: refusalReason(node), expected: 0, from: id, })",
      '    void [from, term, session, seq, refusalReason(node), id]\n',
      'handlePropose',
    ),
  ),
]

export const CLIENTS: readonly Mutant[] = [...REPLICAS, ...GATES, ...PROPOSERS, ...LISTS]
