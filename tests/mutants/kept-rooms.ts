/** Mutants of rooms that the server keeps, each with the invariant of their simulation that it violates. */
import { inFile, mutant, type Mutant } from './mutant.ts'

const keeperMember = inFile('keeperMember')

export const KEPT_ROOMS: readonly (Mutant & { readonly invariant: RegExp })[] = [
  {
    ...mutant(
      "O26d: the keeper uses its holder's clock",
      'ours',
      keeperMember('new RoomClock(serverTime,', 'new RoomClock(tabRules.wall,'),
    ),
    invariant: /time is the server's|fire early|by the server's clock/,
  },
  {
    ...mutant(
      "O26d: a new keeper adopts the clock of the room's creator",
      'ours',
      keeperMember('followsLeader: false', 'followsLeader: true'),
    ),
    invariant: /time is the server's|fire early/,
  },
  {
    ...mutant(
      'O26c: a keeper waits out the grace period for the previous visitor',
      'ours',
      inFile('peopleTracker')('tracker.#unmet = tabs', ''),
    ),
    invariant: /without the grace period/,
  },
  {
    ...mutant(
      'O26e: the keeper lets the state grow until the log is full',
      'ours',
      keeperMember('stateLimitFor(maxSize)', 'Infinity'),
    ),
    invariant: /size limit|start a new cluster/,
  },
  {
    ...mutant(
      'O26f: a keeper whose log is lost forces a new cluster without goOn',
      'ours',
      inFile('serverKeeper')('(keeper.hasSwitched || this.isKept || this.#creation.mayGoOn)', 'true'),
    ),
    invariant: /only goOn/,
  },
  {
    ...mutant(
      'O27a: the side with more commands replaces what the server has kept',
      'ours',
      inFile('roomFork')('weHaveKept !== theirs.hasKept', 'false'),
    ),
    invariant: /keeps its place|has every kept command/,
  },
  {
    ...mutant(
      'O27a: the keeper sends an entry that is marked as kept before it has saved it',
      'ours',
      keeperMember('sendsAfterSave: true', 'sendsAfterSave: false'),
    ),
    invariant: /before any tab has it/,
  },
  {
    ...mutant(
      "O31: readRoom trusts the keeper's stored commit index",
      'ours',
      inFile('keptLog')('storedLog(read.value)', 'agreedLog(read.value)'),
    ),
    invariant: /readRoom/,
  },
  {
    ...mutant(
      'O28: the keeper never drops the results that short visits left',
      'ours',
      inFile('reseed')('resultBytes(replica) > resultLimit / 2', 'false'),
    ),
    invariant: /short visits|nobody needs goOn/,
  },
  {
    ...mutant(
      'K54b: the keeper declares a log unused whose commands are only in its snapshot',
      'ours',
      inFile('unusedRoom')('hasRunNoCommand(replica) && ', ''),
    ),
    invariant: /declared unused/,
  },
  {
    ...mutant(
      'O4d: a page takes over the commands of a withdrawn version',
      'ours',
      inFile('abandonedSessions')('this.#replica.isTooNew(command)', 'false'),
    ),
    invariant: /gets answers/,
  },
  {
    ...mutant(
      'O4b: a member whose copy fails `upgrade` is refused as an older build',
      'ours',
      inFile('clusterClient')('peer.hello.cannotUpgrade === true', 'false'),
    ),
    invariant: /gets answers/,
  },
  {
    ...mutant(
      'O34: with `early`, `waiting` does not cover the opening',
      'ours',
      inFile('roomHandle')('this.#setOpening(true)', ''),
    ),
    invariant: /waiting is null only/,
  },
  {
    ...mutant(
      'O35: a command resolves during a switch of clusters',
      'ours',
      inFile('answerTracker')('this.#options.client.isSwitching', 'false'),
    ),
    invariant: /is in the state/,
  },
]
