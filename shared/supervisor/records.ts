/**
 * Translates between the registry's stored records and what they stand for. Conflicts, held copies and facts about a
 * link are stored as retired nodes with `clashes`, because every released build leaves those alone. Only this file
 * knows that encoding.
 */
import type { NodeId } from '../host/ports.ts'
import type { Index } from '../raft/types.ts'
import type { ClusterId } from '../wire/envelope.ts'
import type { NodeRecord, Person, Registry, RegistryRecord, UnresolvedConflict } from './ports.ts'

/** What a registry has about one list or room. */
export interface RecordsByKind {
  readonly nodes: readonly NodeRecord[]
  readonly conflicts: readonly ConflictsRecord[]
  readonly heldCopies: readonly HeldCopyRecord[]
  readonly link: LinkFacts
  /** The keys of all records but the link's facts. Each may also name a journal and a node lock. */
  readonly contentKeys: readonly string[]
  /** The link's facts do not count. */
  readonly hasOnlyNodes: boolean
}

/** The result of comparing a node's log with the list. */
export interface FoundConflicts<C = UnresolvedConflict> {
  /** The cluster in which the list continues. */
  readonly cluster: ClusterId | null
  /** The index of the log's last entry. */
  readonly lastIndex: Index
  readonly conflicts: readonly C[]
  /** True if all of the log's other changes are in the list, so the conflicts can be shown. */
  readonly isMerged: boolean
}

export interface ConflictsRecord extends FoundConflicts {
  /** The `conflictsKey` of the node, or its id if an early build stored the conflicts in the node's own record. */
  readonly key: string
  /** For `updateConflicts`, which preserves the fields of other builds. */
  readonly stored: RegistryRecord
}

/** A journal that waits for the user to accept or decline other people's edits (G25). */
export interface HeldCopyRecord {
  /** Putting this into the registry ends the hold. */
  readonly record: NodeRecord
  /** The people that the copy's list had. */
  readonly people: readonly Person[]
}

/**
 * What a browser knows about a link and its replacement. Each fact has its own record, so that two tabs never overwrite
 * each other.
 */
export interface LinkFacts {
  /** The id of the successor that replaced the link, or `UNKNOWN_SUCCESSOR`. */
  readonly replacedBy: string | null
  /** The secret with which this browser has begun to replace the link. */
  readonly newSecret: string | null
  /**
   * Where this browser has the list under a newer link. It is the room, so that forgetting that list forgets its
   * secret.
   */
  readonly successorRoom: string | null
  /**
   * The secret under which this browser has begun to store the list as an independent one, because a successor lacks
   * some of it.
   */
  readonly copySecret: string | null
  /** The predecessor's secret, until the server has been asked to keep this list in its place. */
  readonly keptPredecessor: string | null
  /** The same for a list that is to be kept encrypted. 0.4.0 would answer `keptPredecessor` by sending both secrets. */
  readonly encryptedPredecessor: string | null
  /** Markers of earlier links, separated by spaces. The list itself may lack them. */
  readonly markers: string | null
  /** Set in a keeper's registry once a server has had the link (K50). */
  readonly exposed: string | null
  /** `yes` once a member has met its room's keeper, and `no` once the server no longer has the room (O26g). */
  readonly hasKeeper: string | null
  /** The names of the list's people, from `encodeNames` (K23). */
  readonly names: string | null
}

const STORED_FACT_NAMES: Readonly<Record<keyof LinkFacts, string>> = {
  replacedBy: 'replaced',
  newSecret: 'new secret',
  successorRoom: 'successor',
  copySecret: 'copy secret',
  keptPredecessor: 'kept predecessor',
  encryptedPredecessor: 'encrypted predecessor',
  markers: 'markers',
  exposed: 'exposed',
  hasKeeper: 'keeper',
  names: 'names',
}

const PLACEHOLDER_NODE = { lastTerm: 0, lastIndex: 0, incarnation: 1, retired: true } as const

/** Sorts the result of `Registry.nodes` by kind, and keeps its order. */
export function splitRecords(records: readonly RegistryRecord[]): RecordsByKind {
  const content = records.filter(({ link }) => link === undefined)
  const nodes: NodeRecord[] = []
  const conflicts: ConflictsRecord[] = []
  const heldCopies: HeldCopyRecord[] = []
  for (const stored of content) {
    const { clashes, heldFor, ...record } = stored
    const { node: key, cluster = null, lastIndex, isIn } = record
    if (heldFor !== undefined) heldCopies.push({ record, people: heldFor })
    else if (clashes === undefined) nodes.push(record)
    else conflicts.push({ key, cluster, lastIndex, conflicts: clashes, isMerged: isIn === true, stored })
  }
  const contentKeys = content.map(({ node }) => node)
  const hasOnlyNodes = nodes.length === content.length
  return { nodes, conflicts, heldCopies, link: factsIn(records), contentKeys, hasOnlyNodes }
}

export async function findNode(registry: Registry, room: string, node: NodeId): Promise<NodeRecord | undefined> {
  return splitRecords(await registry.nodes(room)).nodes.find((record) => record.node === node)
}

/** The key of the record that holds a node's merge conflicts. That record outlives the node's own. */
export const conflictsKey = (node: NodeId): string => `clashes of ${node}`

/** False for the key of conflicts, and of any build's fact about the link. For a record that cannot be read. */
export const isNodeKey = (key: string, room: string): boolean =>
  !key.startsWith(conflictsKey('')) && !key.endsWith(` of ${room}`)

export async function findConflicts(
  registry: Registry,
  room: string,
  node: NodeId,
): Promise<ConflictsRecord | undefined> {
  return splitRecords(await registry.nodes(room)).conflicts.find(({ key }) => key === conflictsKey(node))
}

export function putConflicts(
  registry: Registry,
  room: string,
  node: NodeId,
  comparison: FoundConflicts,
): Promise<void> {
  const { cluster, lastIndex, conflicts, isMerged } = comparison
  const placeholder = { node: conflictsKey(node), room, ...PLACEHOLDER_NODE, lastIndex }
  return registry.putNode({ ...placeholder, cluster: cluster ?? undefined, clashes: conflicts, isIn: isMerged })
}

export function updateConflicts(
  registry: Registry,
  { stored }: ConflictsRecord,
  { conflicts, isMerged }: Partial<Pick<FoundConflicts, 'conflicts' | 'isMerged'>>,
): Promise<void> {
  return registry.putNode({ ...stored, clashes: conflicts ?? stored.clashes, isIn: isMerged ?? stored.isIn })
}

export function removeConflicts(registry: Registry, { key }: ConflictsRecord): Promise<void> {
  return registry.removeNode(key)
}

export async function findHeldCopy(
  registry: Registry,
  room: string,
  node: NodeId,
): Promise<HeldCopyRecord | undefined> {
  return splitRecords(await registry.nodes(room)).heldCopies.find(({ record }) => record.node === node)
}

export function putHeldCopy(
  registry: Registry,
  record: Omit<NodeRecord, 'retired'>,
  people: readonly Person[],
): Promise<void> {
  return registry.putNode({ ...record, retired: true, clashes: [], heldFor: people })
}

export function putFact(registry: Registry, room: string, fact: keyof LinkFacts, value: string): Promise<void> {
  return registry.putNode({ node: factKey(room, fact), room, ...PLACEHOLDER_NODE, clashes: [], link: value })
}

export function removeFact(registry: Registry, room: string, fact: keyof LinkFacts): Promise<void> {
  return registry.removeNode(factKey(room, fact))
}

function factsIn(records: readonly RegistryRecord[]): LinkFacts {
  const read = (fact: keyof LinkFacts): string | null =>
    records.find(({ node, room }) => node === factKey(room, fact))?.link ?? null
  return {
    replacedBy: read('replacedBy'),
    newSecret: read('newSecret'),
    successorRoom: read('successorRoom'),
    copySecret: read('copySecret'),
    keptPredecessor: read('keptPredecessor'),
    encryptedPredecessor: read('encryptedPredecessor'),
    markers: read('markers'),
    exposed: read('exposed'),
    hasKeeper: read('hasKeeper'),
    names: read('names'),
  }
}

export const factKey = (room: string, fact: keyof LinkFacts): string => `${STORED_FACT_NAMES[fact]} of ${room}`
