/** Builds the front page's summaries of the lists stored in this browser. */
import { storedSuccessor } from '../../shared/list-client/link-records.ts'
import { nodeLock } from '../../shared/supervisor/held-locks.ts'
import { nodesInState } from '../../shared/supervisor/node-state.ts'
import type { Person as Known } from '../../shared/supervisor/ports.ts'
import { splitRecords } from '../../shared/supervisor/records.ts'
import type { Browser } from '../tab/browser.ts'
import type { createList } from '../tab/create-list.ts'
import { KeeperMemory } from '../tab/keeper-memory.ts'
import { People } from './people.ts'
import { flagOf } from '../flags.ts'
import type { FrontProblem, FrontScreen, ListSummary, Person } from '../view.ts'
import { displayName } from '../i18n/default-names.ts'

export function personOf({ id, name }: Known): Person {
  const flag = flagOf(id)
  return { id, flag, name: displayName(name, flag) }
}

/**
 * The last visited list comes first. Its boat is shown as connected while any tab of this browser has the list open. A
 * list that this browser has under a newer link is shown only under that one.
 */
export async function summaries(browser: Browser, me: Person): Promise<readonly ListSummary[]> {
  const { registry, locks } = browser
  const [lists, held] = await Promise.all([registry.lists(), locks?.held() ?? new Set<string>()])
  const successors = await Promise.all(lists.map(({ room }) => storedSuccessor(registry, room)))
  const current = lists.filter((_, at) => successors[at] === null)
  return Promise.all(
    current.map(
      async ({ room, secret, name, items, pending, agreedAt, onlyHere, members, isKept }): Promise<ListSummary> => {
        const records = splitRecords(await registry.nodes(room))
        const nodes = nodesInState(['usable'], records.nodes).filter(({ node }) => held.has(nodeLock(node)))
        const boats = nodes.map(({ node }) => ({ tab: node, person: me, leads: false, inTouch: true }))
        const memory = new KeeperMemory(room)
        memory.restore({ isKept, members })
        return {
          id: room,
          link: linkTo(secret),
          name,
          items,
          pending,
          agreedAt,
          boats: boats.length > 0 ? boats : [{ tab: room, person: me, leads: false, inTouch: false }],
          ...new People({ members, onlyHere }).elsewhere(me, memory.isKept),
          privacy: memory.facts,
          latest: null,
          isReplaced: records.link.replacedBy !== null,
        }
      },
    ),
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
  problem: null,
  copyOf: () => Promise.resolve(null),
}

export function creationProblem(created: Awaited<ReturnType<typeof createList>>): FrontProblem | null {
  if (created.ok) return null
  if (created.error.type !== 'guest') return created.error.type === 'full' ? 'storage-full' : 'no-storage'
  // In a secure context, a tab is a guest only if a browser setting blocks storage.
  return globalThis.isSecureContext ? 'no-storage' : 'guest'
}
