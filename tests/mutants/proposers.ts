/** Mutants of a client that numbers its commands and sends them until they are agreed. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const proposals = inFile('proposals')
const nextMessage = inFile('nextMessage')
const host = inFile('host')

export const PROPOSERS: readonly Mutant[] = [
  mutant('a new leader is not sent the waiting commands', 'ours', proposals('this.reconnected(now)', '', 'due')),
  mutant('a lost command is never sent again', 'ours', proposals('>= this.#window.timeout', '>= Infinity', 'due')),
  mutant(
    'a refused command counts as sent',
    'ours',
    proposals(
      'for (const waiting of queue.waiting.values()) if (waiting.seq >= from) waiting.sent = false',
      'void from',
      'refused',
    ),
  ),
  mutant(
    'a gap is not filled from where it is',
    'ours',
    proposals("const from = reason === 'gap' ? expected : seq", 'const from = seq', 'refused'),
  ),
  mutant(
    'a missing sequence number is not filled',
    'ours',
    proposals(
      'if (isMissing && expected > queue.settled) this.#fill(queue, expected)',
      'if (isMissing && expected < 0) this.#fill(queue, expected)',
      'refused',
    ),
  ),
  mutant(
    'a gap is not filled with commands that no leader takes',
    'ours',
    proposals("if (reason === 'invalid' && queue.waiting.has(seq)) this.#fill(queue, seq)", '', 'refused'),
  ),
  mutant(
    'a gap is filled although the leader that reports it is only behind',
    'ours',
    proposals('if (isMissing && expected > queue.settled)', 'if (isMissing)', 'refused'),
  ),
  mutant(
    'a leader that is busy is asked again at once',
    'ours',
    proposals("if (reason === 'busy' || wasJustResent)", 'if (wasJustResent)', 'refused'),
  ),
  mutant(
    'a node that is not the leader is asked again at once',
    'ours',
    proposals(
      "if (reason === 'not-leader' || (isMissing && expected <= queue.settled))",
      "if (reason === 'not-leader' && isMissing && expected < 0)",
      'refused',
    ),
  ),
  mutant(
    'a number is used twice',
    'thesis 6.3',
    proposals(
      'const seq = ++queue.last',
      'const seq = (queue.last = queue.waiting.size === 0 ? Math.max(queue.last, 1) : queue.last + 1)',
      '#append',
    ),
  ),
  mutant(
    'the newest command counts as known, whatever still waits before it',
    'thesis 6.3',
    proposals(
      'queue.waiting.size === 0 ? Math.max(queue.settled, seq) : firstSeq(queue) - 1',
      'queue.waiting.size === 0 ? Math.max(queue.settled, seq) : Math.max(seq, firstSeq(queue) - 1)',
      '#markAgreed',
    ),
  ),
  mutant(
    'a header claims one more than is known',
    'thesis 6.3',
    nextMessage(
      'const settled = Math.min(queue.settled, queue.unconfirmedFrom - 1)',
      'const settled = Math.min(queue.settled + 1, seq - 1)',
      '#take',
    ),
  ),
  mutant(
    'new commands do not wait for those of an older session',
    'ours',
    nextMessage('older.length > 0 ? older : [own]', '[...older, own]', 'sendableQueues'),
  ),
  mutant(
    'commands taken over from another session are never settled',
    'ours',
    proposals('this.#older.splice(this.#older.indexOf(queue), 1)', 'void this.#older', '#markAgreed'),
  ),
  mutant(
    'commands that an older session had applied are sent again as new ones',
    'ours',
    proposals('seq > appliedUpTo', 'seq > 0', 'takeOver'),
  ),
  mutant(
    'an edit goes out before the item that it changes is here',
    'ours',
    nextMessage('!this.#isEarly(command)', 'true', '#awaitsDependency'),
  ),
  mutant(
    'an edit that waits for its item uses up the send window',
    'ours',
    nextMessage('hasUnsent = true', 'this.#charge(command); hasUnsent = true', 'build'),
  ),
  mutant(
    'an edit times out while this tab is still sending its item',
    'ours',
    nextMessage('if (this.#dependsOnQueuedCommand(command)) return true', '', '#awaitsDependency'),
  ),
  mutant(
    'a guest confirms refusals that other tabs still need',
    'ours',
    proposals('queue.unconfirmedFrom = Math.min(queue.unconfirmedFrom, seq)', 'void seq', 'keepResult'),
  ),
  mutant(
    'a pending edit is not persisted',
    'ours',
    proposals('    this.#store.put(session, seq, bytes)\n', '', 'enqueue'),
  ),
  mutant(
    'the number of commands in flight has no limit',
    'ours',
    nextMessage('LIMITS.proposalsInFlight', 'Infinity', '#isWindowFull'),
  ),
  mutant(
    'a result is reported for any number',
    'ours',
    proposals(
      'const waiting = queue?.waiting.get(seq)',
      'const waiting = queue?.waiting.get(seq) ?? queue?.waiting.values().next().value',
      '#markAgreed',
    ),
  ),
  mutant(
    'a surplus node applies to the list too',
    'ours',
    host('isMain && this.#applier.apply(entries)', 'this.#applier.apply(entries)', 'add'),
  ),
]
