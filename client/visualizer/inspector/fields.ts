/** Formats the fields of a node or a message for the inspector. Whatever the recording lacks is omitted. */
import type { Term } from '../../../shared/raft/types.ts'
import type { DrawnNode, MessageFields } from '../../../shared/trace/types.ts'
import { isolate } from '../../ui/messages/user-text.ts'
import { logOf } from '../log-cells.ts'
import type { NodeNames } from '../playback/node-names.ts'
import { INSPECTOR } from './texts.ts'

/** Longer lists are cut off. */
const ITEMS_MAX = 6

/** An element of a list. A log entry has the colour of its `term`. */
export interface FieldItem {
  readonly text: string
  readonly term?: Term
}

export interface Field {
  readonly name: string
  readonly value: string | readonly FieldItem[]
}

export function nodeFields(node: DrawnNode, nameOf: NodeNames): readonly Field[] {
  // A node without voters is known only from a status report, which does not include its vote.
  const noVote = node.voters.length === 0 ? undefined : 'null'
  return present({
    currentTerm: node.term,
    votedFor: node.votedFor === null ? noVote : nameOf(node.votedFor),
    commitIndex: logOf(node)?.commitIndex,
    lastApplied: node.lastApplied,
    lastIncludedIndex: node.snapshotIndex === 0 ? undefined : node.snapshotIndex,
  })
}

export function messageFields(fields: MessageFields, nameOf: NodeNames): readonly Field[] {
  const { candidateId, leaderId, entries, commands, successors, data } = fields
  // Overwriting a key keeps its position, so the fields stay in the paper's order.
  return present({
    ...fields,
    candidateId: candidateId && nameOf(candidateId),
    leaderId: leaderId && nameOf(leaderId),
    entries: entries?.map(({ index, term, text }) => ({
      term,
      text: `${INSPECTOR.entry(index, term)}${text && `: ${isolate(text)}`}`,
    })),
    commands: commands?.map(({ text }) => ({ text: text === '' ? '…' : isolate(text) })),
    successors: successors?.map((node) => ({ text: nameOf(node) })),
    data: data === undefined ? undefined : INSPECTOR.bytes(data),
  })
}

function present(
  values: Readonly<Record<string, string | number | boolean | readonly FieldItem[] | undefined>>,
): readonly Field[] {
  return Object.entries(values).flatMap(([name, value]) =>
    value === undefined ? [] : [{ name, value: typeof value === 'object' ? shortened(value) : String(value) }],
  )
}

function shortened(items: readonly FieldItem[]): Field['value'] {
  if (items.length === 0) return '[]'
  return items.length <= ITEMS_MAX
    ? items
    : [...items.slice(0, ITEMS_MAX - 1), { text: INSPECTOR.more(items.length - ITEMS_MAX + 1) }]
}
