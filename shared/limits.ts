/** The version of this build. Other tabs are told it, so that people can compare. No decision depends on it. */
export const BUILD = '0.1.0'

/** Every limit and default in one table. Sizes in bytes, times in milliseconds, text in UTF-16 units. */
export const LIMITS = {
  itemText: 2_000,
  items: 5_000,
  tombstones: 1_000,
  /** How many deeds a list remembers besides edits, and how much text that was replaced. */
  pastDeeds: 2_000,
  pastText: 64 * 1024,
  /** How many open conflicts a list records, and how much text they may have. It also remembers this many closed ones. */
  conflicts: 1_000,
  conflictText: 256 * 1024,
  listName: 200,
  entryBytes: 16 * 1024,
  /** The size of one message after reassembly. */
  messageBytes: 4 * 1024 * 1024,
  frameBytes: 16 * 1024,
  farewellBytes: 1024,
  helloBytes: 8 * 1024,
  /** With more buffered bytes than this, a link takes no more bulk data. */
  bufferedBytes: 1024 * 1024,
  signalBytes: 16 * 1024,
  signalsPerSecond: 20,
  roomTabs: 64,
  /** In a room with more other tabs than this, two tabs without a vote have no link of their own. */
  linkedTabs: 8,
  rooms: 10_000,
  proposalsInFlight: 1_000,
  appendBytes: 256 * 1024,
  appendsInFlight: 16,
  /** The least size of the window of bytes under way to a member: as much as one entry may have. */
  windowMin: 16 * 1024,
  /** The part of a snapshot in one message. */
  chunkBytes: 256 * 1024,
  snapshotBytes: 64 * 1024 * 1024,
  /** A snapshot is taken after this many bytes of log, or as many as the last snapshot had if that is more. */
  logBytesBeforeSnapshot: 256 * 1024,
  /** How many entries that a snapshot covers stay in the log. */
  logTail: 1_000,
  votersMax: 5,
  membersMax: 64,
  /** How many people of a list are remembered by name. */
  peopleKnown: 64,
  /** After every so many entries, a checksum of the state is compared. */
  checksumEvery: 1_000,
  journalRecordsBeforeRewrite: 1_000,
  /** How deep arrays and objects may be nested in the state of a room. A snapshot of it is nested deeper, and has 16 levels. */
  roomDepth: 10,
  /** How many entries that a snapshot covers stay in the log of a room. */
  roomTail: 10_000,
  /** How often one command may look at the state of a room. This takes less time than an election. */
  roomLooks: 1_000_000,
  /** What a person shows others in a room, as JSON. It is a part of HELLO. */
  roomShows: 1_024,
  /** The length of a saved recording, in UTF-16 units. */
  recordingText: 64 * 1024 * 1024,
} as const

export const TIMES = {
  electionMin: 150,
  electionMax: 300,
  heartbeat: 50,
  checkQuorum: 2_000,
  ping: 250,
  linkLost: 1_000,
  resend: 2_000,
  /**
   * How long after a commit its index is stored alone, and the shortest time between two such writes. An edit that follows at once would
   * have to wait for the write, and its own save has the index, too.
   */
  commitHint: 50,
  commitHintPause: 1_000,
  /** The pause before a failed save is tried again. */
  storeAgain: 1_000,
} as const

export const PROTOCOL = { min: 3, max: 8 } as const
/** From this level on, two clusters of one list can be united. */
export const UNION_LEVEL = 3
/** From this level on, people can take an item for themselves. */
export const TAKE_LEVEL = 4
/** From this level on, a list remembers what happened to its items, and commands say when they were given. */
export const PAST_LEVEL = 4
/** From this level on, the state machine checks the conditions of commands. Below it, their sender does. */
export const CONDITION_LEVEL = 5
/** From this level on, a list records the conflicts between its clusters. */
export const CONFLICT_LEVEL = 5
/**
 * Level 2 added the expiry of sessions. Level 3 added unions, the command ids of undos, which unions need, and edits that are merged.
 * Level 4 added takes and the past. Level 5 added recorded conflicts and commands with conditions.
 */
export const LEVELS = { min: 1, max: 5 } as const
/** A list rises above this level only when it has a conflict to record, so that older builds can still join most lists (C32). */
export const EAGER_LEVEL = 4
const DAY = 24 * 60 * 60 * 1_000
/** From which level on client sessions expire, how many a list remembers, and the log time after which it forgets an unused one. */
export const SESSIONS = { from: 2, count: 10_000, idle: 30 * DAY } as const
export const REPLICA = { levels: LEVELS, eagerLevel: EAGER_LEVEL, checksumEvery: LIMITS.checksumEvery, sessions: SESSIONS } as const
