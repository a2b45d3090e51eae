/** Mutants that let a read miss what was agreed before it. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const core = inFile('reads')
const stepContext = inFile('stepContext')
const host = inFile('hostReads')

export const READS: readonly Mutant[] = [
  mutant(
    'a leader answers reads without asking whether it leads',
    'thesis 6.4',
    core('voter === node.id || confirmedBy.has(voter)', 'true', 'isRoundConfirmed'),
  ),
  mutant(
    'one voter is enough to confirm a leader',
    'thesis 6.4',
    core(
      'isQuorum(configurationOf(node), (voter) => voter === node.id || confirmedBy.has(voter))',
      'isQuorum(configurationOf(node), (voter) => voter === node.id) || confirmedBy.size > 0',
      'isRoundConfirmed',
    ),
  ),
  mutant(
    'a leader that removed itself counts itself for reads',
    'thesis 4.2.2',
    core(
      'isQuorum(configurationOf(node), (voter) => voter === node.id || confirmedBy.has(voter))',
      'confirmedBy.size + 1 > configurationOf(node).voters.length / 2',
      'isRoundConfirmed',
    ),
  ),
  mutant(
    'a leader answers reads before it committed an entry of its term',
    'jraft 8cdde763 (#1109)',
    core(' || node.log.termAt(node.commitIndex) !== node.currentTerm', '', 'endRoundIfConfirmed'),
  ),
  mutant(
    'reads are answered during a transfer',
    'openraft 1ef3e574',
    core(
      'if (node.role.transfer !== null) return refuseAllReads(ctx)',
      'if (node.role.transfer !== null) void refuseAllReads',
      'serveReads',
    ),
  ),
  mutant(
    'an answer to a message from before the read confirms it',
    'etcd 63903dd (#397)',
    core(' || sentAt < round.sentAt', '', 'confirmRound'),
  ),
  mutant(
    'an answer to a message that was sent before the read, in the same millisecond, confirms it',
    'etcd 63903dd (#397)',
    core('|| moment.now <= lastAppendSentAt', '', 'tryBeginRound'),
  ),
  mutant('a refusal confirms a read', 'ours', core('!result.success || ', '', 'confirmRound')),
  mutant(
    'a read joins the round that is out',
    'etcd 63903dd (#397)',
    core(
      'else node.role = { ...role, reads: { ...role.reads, gathering: [...queuedReads, read] } }',
      'else if (round !== null) node.role = { ...role, reads: { ...role.reads, round: { ...round, reads: [...round.reads, read] } } }\n  else node.role = { ...role, reads: { ...role.reads, gathering: [...queuedReads, read] } }',
      'enqueueRead',
    ),
  ),
  mutant(
    'a read is answered before the entries that it must see are applied',
    'thesis 6.4',
    core('filter(({ index }) => index <= node.lastApplied)', 'filter(() => true)', 'answerReads'),
    core('filter(({ index }) => index > node.lastApplied)', 'filter(() => false)', 'answerReads'),
  ),
  mutant(
    'a follower answers reads from its own commit index',
    'thesis 6.4',
    core(
      "else send(ctx, { type: 'ReadIndex', to: leader, term: node.currentTerm, id, from: node.id })",
      'else node.confirmedReads = [...node.confirmedReads, { id, index: node.commitIndex }]',
      'requestRead',
    ),
  ),
  mutant(
    'a leader that steps down drops the reads that it was asked for',
    'thesis 6.4',
    stepContext(
      "if (node.role.name === 'leader') { ctx.refusedReads.push",
      "if (node.role.name !== 'leader') { [].push",
      'becomeFollower',
    ),
    stepContext('...(node.role.reads.round?.reads ?? []), ...node.role.reads.gathering', '', 'becomeFollower'),
  ),
  mutant(
    'a later start asks under the numbers of an earlier one',
    'thesis 6.4',
    host('reader.incarnation * IDS_PER_INCARNATION + ++this.#requestCount', '++this.#requestCount', 'ask'),
    host('const IDS_PER_INCARNATION = 2 ** 28', ''),
  ),
  mutant(
    'a read that got lost is not asked again',
    'thesis 6.4',
    host(' || now >= this.#sentAt + TIMES.resend', '', 'ask'),
  ),
  mutant(
    'the moment to ask again for a read is computed in two ways that can differ',
    'ours',
    host('now >= this.#sentAt + TIMES.resend', 'now - this.#sentAt >= TIMES.resend', 'ask'),
  ),
  mutant(
    'a machine that applies no more answers reads',
    'ours',
    host('if (index > this.#lastApplied()) continue', 'if (index < 0) this.#lastApplied()', 'handleOutput'),
  ),
]
