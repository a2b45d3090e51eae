/** Mutants for bugs in the status of a tab. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const status = inFile('status')
const frames = inFile('frameIo')
const elections = inFile('electionStats')
const host = inFile('host')
const runner = inFile('nodeRunner')

export const STATUS: readonly Mutant[] = [
  mutant(
    'a node that is sent a snapshot is said to be sent entries',
    'ours',
    status("sending === null ? state : 'snapshot'", 'state', 'progressOf'),
  ),
  mutant(
    'a node that never answered is said to answer at once',
    'ours',
    status('measured?.roundTrip ?? null', 'measured?.roundTrip ?? 0', 'progressOf'),
  ),
  mutant(
    'learners are reported as voters',
    'ours',
    status('statusOfMember(node, false)', 'statusOfMember(node, true)', 'membersOf'),
  ),
  mutant(
    'reports to other tabs are not weighed',
    'ours',
    frames(
      '+= frame.byteLength\n    this.#transport',
      '+= frame[0] === 1 ? 0 : frame.byteLength\n    this.#transport',
      'send',
    ),
  ),
  mutant(
    'the bytes of unreadable frames are not counted',
    'ours',
    host(
      '    this.frames.countReceived(bytes)\n',
      '    if (frameKind(bytes) !== null) this.frames.countReceived(bytes)\n',
      '#receive',
    ),
  ),
  mutant(
    'heartbeats count as messages with entries',
    'ours',
    frames(' || message.entries.length === 0', '', '#countEntries'),
  ),
  mutant(
    'an election counts once for every term that it took',
    'ours',
    elections('this.#count++', 'this.#count += after.currentTerm - before.currentTerm', 'update'),
  ),
  mutant(
    'a leader that is heard again counts as elected',
    'ours',
    elections('after.currentTerm > last.term', 'after.currentTerm >= last.term', 'update'),
  ),
  mutant(
    'an election begins with the last turn that knew the leader',
    'ours',
    elections("after.role.name === 'follower' ? after.role.heardAt : now", 'now', 'update'),
  ),
  mutant(
    'elections of every node of the tab are counted',
    'ours',
    host('if (isMain) this.elections?.update', 'this.elections?.update', '#afterStep'),
  ),
  mutant(
    'messages that waited for a save are not reported when they leave',
    'ours',
    runner('number, sent: messages }', 'number, sent: [] }', '#release'),
  ),
]
