/** Builds the front page's summaries of the lists stored in this browser. */
import { storedSuccessor } from '../../shared/list-client/link-records.ts'
import { nodeLock } from '../../shared/supervisor/held-locks.ts'
import { nodesInState } from '../../shared/supervisor/node-state.ts'
import type { ListRecord, Person as Known } from '../../shared/supervisor/ports.ts'
import { splitRecords } from '../../shared/supervisor/records.ts'
import { readLinks } from '../../shared/wire/link-list.ts'
import type { Browser } from '../tab/browser.ts'
import type { createList } from '../tab/create-list.ts'
import { KeeperMemory } from '../tab/keeper-memory.ts'
import { pruneFrames } from '../storage/web-storage.ts'
import { lastShown } from '../tab/installed-app.ts'
import { visitLock } from '../tab/locks.ts'
import { countsOf, pruneCounts } from './list-counts.ts'
import { People } from './people.ts'
import { flagOf } from '../flags.ts'
import type { FrontProblem, FrontScreen, ListSummary, Person } from '../view.ts'
import { displayName } from '../i18n/default-names.ts'

export function personOf({ id, name }: Known): Person {
  const flag = flagOf(id)
  return { id, flag, name: displayName(name, flag) }
}

/** A list of the front page, with what is needed to bring its counts up to date. */
export interface StoredSummary {
  readonly summary: ListSummary
  readonly record: ListRecord
  /** The server has an encrypted log of the list, or this browser has never had the list and cannot know. */
  readonly expectsLog: boolean
  /** Also true for any shared list, which another person may have had kept since. */
  readonly mayBeKept: boolean
}

/** The last visited list comes first. A list that this browser has under a newer link is shown only under that one. */
export async function summaries(browser: Browser, me: Person): Promise<readonly StoredSummary[]> {
  const { registry, locks } = browser
  const [lists, held] = await Promise.all([registry.lists(), locks?.held() ?? new Set<string>()])
  if (locks !== null) pruneCounts(lists)
  const successors = await Promise.all(lists.map(({ room }) => storedSuccessor(registry, room, lists)))
  const current = lists.filter((_, at) => successors[at] === null)
  if (locks !== null) pruneFrames(current)
  return Promise.all(
    current.map(async (record): Promise<StoredSummary> => {
      const { room, secret, onlyHere, members, isKept } = record
      const records = splitRecords(await registry.nodes(room))
      const isVisited = held.has(visitLock(room))
      const nodes = nodesInState(['usable'], records.nodes).filter(({ node }) => !isVisited && held.has(nodeLock(node)))
      const memory = new KeeperMemory(room)
      memory.restore({ isKept, members })
      const counts = countsOf(record)
      // A killed visit may leave an empty node. A restored record has no times, and says nothing about its nodes.
      const hasNoLog = records.nodes.every(({ lastIndex }) => lastIndex === 0 && record.visitedAt > 0)
      const isOnlyLink = hasNoLog && record.agreedAt === null && members === undefined
      const isReplaced = records.link.replacedBy !== null
      const isUploadDue = (records.link.encryptedPredecessor ?? records.link.keptPredecessor) !== null
      const summary = {
        id: room,
        link: linkTo(secret),
        name: (counts ?? record).name,
        items: isOnlyLink && counts === null ? null : (counts ?? record).items,
        open: counts?.open ?? null,
        unseen: counts?.unseen ?? 0,
        pending: record.pending,
        boats: nodes.map(({ node }) => ({ tab: node, person: me, leads: false })),
        ...new People({ members, onlyHere }).elsewhere(me, memory.isKept),
        privacy: memory.facts,
        latest: null,
        isReplaced,
        isOnlyLink,
        isUploadDue,
      }
      const isKeptEncrypted = memory.facts.isEncrypted === true && memory.isKept === true
      const mayBeKept = !isReplaced && (!summary.onlyHere || isUploadDue)
      return { summary, record, mayBeKept, expectsLog: isKeptEncrypted || isOnlyLink }
    }),
  )
}

export function linkTo(secret: string): string {
  return `${location.origin}${location.pathname}#${secret}`
}

/** The front page before the registry has been read. */
export const EMPTY_FRONT: FrontScreen = {
  at: 'front',
  me: personOf({ id: 'nobody', name: '' }),
  lists: null,
  expectsLists: lastShown() !== null,
  problem: null,
  copyOf: () => Promise.resolve(null),
  linksIn: (text) => readLinks(text, location),
}

export function creationProblem(created: Awaited<ReturnType<typeof createList>>): FrontProblem | null {
  if (created.ok) return null
  if (created.error.type !== 'guest') return created.error.type === 'full' ? 'storage-full' : 'no-storage'
  return guestProblem()
}

export function guestProblem(): FrontProblem {
  // In a secure context, a tab is a guest only if a browser setting blocks storage.
  return globalThis.isSecureContext ? 'no-storage' : 'guest'
}
