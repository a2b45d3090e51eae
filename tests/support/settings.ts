/** Raft settings for tests: the page's timeouts, with size limits that ordinary tests do not reach. */
import type { Durable, Settings } from '../../shared/raft/node.ts'
import { SETTINGS } from '../../shared/host/settings.ts'

export const ROOMY: Settings = {
  ...SETTINGS,
  appendBytes: 1_000_000,
  appendsInFlight: 16,
  windowMin: 1_000_000,
  uncommittedMax: 1_000,
  chunkBytes: 1_000,
  logTail: 1_000,
}

export const NOTHING_DURABLE: Durable = { currentTerm: 0, votedFor: null, entries: [], commitIndex: 0 }
