/** Mutants for bugs in the outbox and in stored copies of a list. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const client = inFile('supervisor')
const writer = inFile('outbox')
const left = inFile('abandonedSessions')
const routes = inFile('routes')
const copies = inFile('cloneDetector')
const host = inFile('host')
const nextMessage = inFile('nextMessage')

export const OUTBOX: readonly Mutant[] = [
  mutant(
    'a page does not rank its session after those that it finds',
    'ours',
    left('if (rank <= rankOf(proposals.session)) return', 'if (rank >= 0) return', 'rankAfter'),
  ),
  mutant(
    "a later page's command overtakes one that waits for its item",
    'ours',
    nextMessage('if (this.#couldOvertake(queue)) break', '', 'build'),
    nextMessage('this.#lastAdmitted.set(session, seq)', 'void 0', '#take'),
  ),
  mutant(
    'the outbox is forgotten at a reload',
    'ours',
    left('isTaken(session) &&', 'isTaken(session) && takenLocks.size < 0 && ', 'takeOver'),
  ),
  mutant(
    'a session is taken over from a tab that is still open',
    'ours',
    left('(await take(lock))', '((await take(lock)) || lock.length > 0)', '#takeLocks'),
  ),
  mutant(
    'the unsettled commands of a closed tab are never looked for',
    'ours',
    client(
      'if (this.#abandonedSessions.isDue(now, leftAt) && sinceTabClosed >= RELOAD_MS)',
      'if (sinceTabClosed < 0)',
      '#tick',
    ),
  ),
  mutant(
    'agreed commands are not cleared away',
    'ours',
    writer(
      'if (this.#isInOutbox(session)) this.#writeSettled(session)',
      'if (!this.#isInOutbox(session)) this.#writeSettled(session)',
      '#deleteSettled',
    ),
  ),
  mutant(
    'more is cleared away than is agreed',
    'ours',
    writer('outbox.settle(room, session, settled)', 'outbox.settle(room, session, settled + 1)', '#writeSettled'),
  ),
  mutant(
    'a closing page does not persist its pending commands',
    'ours',
    client('this.#outboxWriter.flush()', '', 'leave'),
  ),
  mutant(
    'commands that stay pending for long are never persisted',
    'ours',
    writer('&& !this.#isWriting) this.#scheduleFlush(WRITE_DELAY_MS)', '&& !this.#isWriting) {}', 'put'),
  ),
  mutant(
    'commands that another page stored remain if a filled number was never stored',
    'ours',
    writer(
      '    outbox.drop(room, session).catch',
      '    if (this.#writtenSeqs.get(session) !== 0) outbox.drop(room, session).catch',
      'drop',
    ),
  ),
  mutant(
    'the outbox is not told up to which number all is settled',
    'ours',
    writer(
      'for (const session of new Set(due.map((command) => command.session))) this.#writeSettled(session)',
      '',
      'flush',
    ),
  ),
  mutant(
    'the locks of finished sessions are not released',
    'ours',
    left('for (const lock of takenLocks) this.#heldLocks.release(lock)', '', 'takeOver'),
  ),
  mutant(
    'commands that a page wrote until its lock was free stay',
    'ours',
    left('takenLocks.size === 0 ? firstRead : await outbox.sessions(room)', 'firstRead', 'takeOver'),
  ),
  mutant(
    'an outbox that does not answer keeps the locks taken',
    'ours',
    left('} catch {\n', '} catch {\n      takenLocks.clear()\n', 'takeOver'),
  ),
  mutant(
    'a session that was dropped is settled all the same',
    'ours',
    writer(
      'for (const seqs of [this.#writtenSeqs, this.#settledSeqs, this.#settledWritten]) seqs.delete(session)',
      '',
      'drop',
    ),
  ),
  mutant(
    'a command too long for any entry is taken',
    'ours',
    client('if (bytes.length > LIMITS.entryBytes) return null\n', '', 'enqueue'),
  ),
  mutant('an edit is given up while the level is too low for it', 'ours', {
    file: 'shared/host/command-sender.ts',
    find: 'replica.mayAwaitLevel(command.bytes)',
    replace: 'replica.isValid(command.bytes)',
  }),
]

export const COPIES: readonly Mutant[] = [
  mutant(
    'a message from an older start of a node is believed',
    'ours',
    routes('(incarnation < route.incarnation || (incarnation', '(incarnation < 0 || (incarnation', '#isClone'),
  ),
  mutant(
    'a cloned profile is not distinguished from its original',
    'ours',
    routes('|| (incarnation === route.incarnation && nonce !== route.nonce)', '', '#isClone'),
  ),
  mutant(
    'the nodes that this tab hosts itself are not compared',
    'ours',
    host('    this.routes.own({ node: saved.node, incarnation: saved.incarnation, nonce: saved.nonce })\n', '', 'add'),
  ),
  mutant('a clone is never refused', 'ours', copies("    transport.refuse(tab, 'copied')\n", '', '#suspect')),
  mutant(
    'a node that learns that it is a clone keeps running',
    'ours',
    host(
      "if (reason === 'copied') for (const runner of this.#runners.values()) runner.stop({ why: 'copied' })",
      '',
      '#handleRefusal',
    ),
  ),
  mutant(
    'a HELLO that is still in flight makes a tab count as a clone',
    'ours',
    copies('if (this.#routes.clonesOf(tab).length === 0) return\n', '', '#suspect'),
  ),
  mutant(
    'a node that went is still written to',
    'ours',
    routes(
      'for (const [node, route] of this.#nodes) if (route.tab === tab) this.#nodes.set(node, { ...route, tab: null })',
      'void tab',
      '#release',
    ),
  ),
  mutant(
    'the state of a node is forgotten with its link',
    'ours',
    routes('this.#nodes.set(node, { ...route, tab: null })', 'this.#nodes.delete(node)', '#release'),
  ),
  mutant(
    'messages between the nodes of one tab are lost',
    'ours',
    host(
      "for (const message of messages) this.#runners.get(message.to)?.deliver([{ type: 'message', message }])\n",
      '',
      '#send',
    ),
  ),
]
