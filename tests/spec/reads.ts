/** Reads without log entries (8, dissertation 6.4). */
import { action } from './action.ts'
import type { ActionContext } from './action.ts'
import { configurationOf, isMajority, termAt } from './state.ts'
import type { AppendEntriesReply, Id, ReadIndex, Server } from './state.ts'

interface Read {
  readonly node: Id
  readonly id: number
}

const keyOf = ({ node, id }: Read): string => `${node} ${id}`

/** A client starts a read at this server. On a retry, the time of the first request counts. */
export const askToRead = action<{ readonly id: number }>('AskToRead', {}, ({ cluster, server }, { id }) => {
  const key = keyOf({ node: server.id, id })
  if (!cluster.reads.has(key)) cluster.reads.set(key, cluster.committed.length)
  return {}
})

export const sendReadIndex = action<ReadIndex>('SendReadIndex', {
  'a client asked it': ({ cluster }, { from, id }) => cluster.reads.has(keyOf({ node: from, id })),
})

/** The leader registers a read. Only messages sent from now on can confirm it. */
export const gatherRead = action<Read>(
  'GatherRead',
  { 'it leads': ({ server }) => server.role === 'leader' },
  ({ server }, read) => {
    if (server.asked.has(keyOf(read))) return {}
    return {
      asked: new Map(server.asked).set(keyOf(read), {
        after: server.sentAt,
        vouched: new Set(),
        awaited: server.durableSent,
      }),
    }
  },
)

/**
 * A successful AppendEntries reply shows that its sender still followed this leader, so it counts for all reads
 * registered before the request was sent.
 */
export const countReadAck = action<AppendEntriesReply>(
  'Vouch',
  {
    'it leads the term of the answer': ({ server }, { term }) =>
      server.role === 'leader' && server.currentTerm === term,
    'a refusal may be of an older term': (_, { result }) => result.success,
  },
  ({ server }, { from, sentAt }) => {
    const later = [...server.asked].map(([key, { after, vouched, awaited }]) => {
      return [key, { after, awaited, vouched: sentAt > after ? new Set(vouched).add(from) : vouched }] as const
    })
    return { asked: new Map(later) }
  },
)

interface Confirmation extends Read {
  readonly index: number
}

/** The leader fixes the read index, for a local client or in a ReadIndexReply. */
export const confirmRead = action<Confirmation>(
  'ConfirmRead',
  {
    'it leads': ({ server }) => server.role === 'leader',
    'it was asked': ({ server }, read) => server.asked.has(keyOf(read)),
    'the lead is not being handed over': ({ server }) => server.handingTo === null,
    'it committed an entry of its own term before': ({ server }) =>
      termAt(server.log, server.commitIndex) === server.currentTerm,
    'it tells what it knows committed': ({ server }, { index }) => index === server.commitIndex,
    'a majority of the voters in force vouches for it, itself only if it votes': ({ server }, read) =>
      isMajority(
        configurationOf(server),
        (voter) => voter === server.id || server.asked.get(keyOf(read))!.vouched.has(voter),
      ),
    'it has committed all that a follower could commit when the read arrived': ({ server }, read) =>
      server.commitIndex >= server.asked.get(keyOf(read))!.awaited,
  },
  ({ server }, read) => {
    const asked = new Map(server.asked)
    asked.delete(keyOf(read))
    return { asked, ...(read.node === server.id && confirmed(server, read)) }
  },
)

export const handleReadIndexReply = action<{ readonly id: number; readonly index: number }>(
  'HearReadIndexReply',
  { 'a client asked it': isAsked },
  ({ server }, read) => confirmed(server, read),
)

/** The state machine may answer the read. */
export const answerRead = action<{ readonly id: number; readonly index: number }>('AnswerRead', {
  'a leader confirmed it': ({ server }, { id, index }) => server.confirmed.has(`${id} ${index}`),
  'it is applied here': ({ server }, { index }) => server.machine >= index,
  'Linearizability: whatever anybody knew committed when it was asked': ({ cluster, server }, { id, index }) =>
    index >= cluster.reads.get(keyOf({ node: server.id, id }))!,
})

function isAsked({ cluster, server }: ActionContext, { id }: { readonly id: number }): boolean {
  return cluster.reads.has(keyOf({ node: server.id, id }))
}

function confirmed(
  { confirmed }: Server,
  { id, index }: { readonly id: number; readonly index: number },
): Partial<Server> {
  return { confirmed: new Set(confirmed).add(`${id} ${index}`) }
}
