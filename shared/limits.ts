/**
 * The version of this build. It is sent to other tabs only so that users can compare versions; no logic depends on it.
 */
export const BUILD = '2.0.0'

/** Every limit and default in one table. Sizes in bytes, times in milliseconds, text in UTF-16 units. */
export const LIMITS = {
  itemText: 2_000,
  items: 5_000,
  tombstones: 1_000,
  /** How many history events other than edits a list retains, and how much replaced text. */
  historyEvents: 2_000,
  pastText: 64 * 1024,
  /**
   * How many open conflicts a list records, and how much text they may have. It also remembers this many closed ones.
   */
  conflicts: 1_000,
  conflictText: 256 * 1024,
  listName: 200,
  /** The option `person` of a room, in UTF-16 units. */
  personId: 128,
  entryBytes: 16 * 1024,
  /** The size of one message after reassembly. */
  messageBytes: 4 * 1024 * 1024,
  frameBytes: 16 * 1024,
  farewellBytes: 1024,
  helloBytes: 8 * 1024,
  /** Above this many buffered bytes, a peer link accepts no more bulk data. */
  bufferedBytes: 1024 * 1024,
  signalBytes: 16 * 1024,
  signalsPerSecond: 20,
  /** The encrypted body of a push message, which is the most that every push service takes (RFC 8030, section 7.2). */
  pushBytes: 4_096,
  /** The length of a push address, and how many of them a list retains. */
  pushAddress: 2_048,
  pushAddresses: 16,
  roomTabs: 64,
  /** The markers of replaced links that a tab may publish on one connection. */
  tabMarkers: 128,
  /** In a room with more other tabs than this, non-voting tabs do not connect to each other directly. */
  linkedTabs: 8,
  proposalsInFlight: 1_000,
  appendBytes: 256 * 1024,
  appendsInFlight: 16,
  /** The minimum flow-control window per member, equal to the maximum size of an entry. */
  windowMin: 16 * 1024,
  /** The size of one snapshot chunk. */
  chunkBytes: 256 * 1024,
  snapshotBytes: 64 * 1024 * 1024,
  /** A snapshot is taken after this many bytes of log, or as many as the last snapshot had if that is more. */
  logBytesBeforeSnapshot: 256 * 1024,
  /** How many entries that a snapshot covers stay in the log. */
  logTail: 1_000,
  votersMax: 5,
  membersMax: 64,
  /** How many user names a list retains. */
  peopleKnown: 64,
  /** The packed size of the names in a HELLO, which is enough for that many of 20 bytes each. */
  namesBytes: 6_400,
  /** State checksums are compared once per this many entries. */
  checksumEvery: 1_000,
  journalRecordsBeforeRewrite: 1_000,
  /**
   * Maximum nesting of arrays and objects in a room's state. A snapshot wraps the state in more layers and is limited
   * to 16.
   */
  roomDepth: 10,
  /** How many entries that a snapshot covers stay in the log of a room. */
  roomTail: 10_000,
  /** How many accesses to a room's state one command may make. That many take less time than an election. */
  roomLooks: 1_000_000,
  /** The size of a room's command with its patch and answer. Above `entryBytes`, it is logged in parts. */
  roomChangeBytes: 1024 * 1024,
  /** The size of the patch of a room's upgrade. A snapshot may have to hold its parts beside the old state. */
  roomUpgradeBytes: 24 * 1024 * 1024,
  /** How many accesses to a room's state an upgrade may make. */
  roomUpgradeReads: 50_000_000,
  /** The size of a user's presence data in a room, as JSON. It is sent in HELLO. */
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
   * The delay before a new commit index is persisted on its own, and the minimum interval between such writes. An edit
   * right after the commit would have to wait for that write, and the edit's own save includes the index anyway.
   */
  commitHint: 50,
  commitHintPause: 1_000,
  /** The delay before a failed save is retried. */
  storeAgain: 1_000,
} as const

/** From this level on, two clusters of one list can be merged. */
export const UNION_LEVEL = 3
/** From this level on, users can claim an item (a take). */
export const TAKE_LEVEL = 4
/**
 * From this level on, a list records the history of its items, and commands carry the time at which they were issued.
 */
export const PAST_LEVEL = 4
/** From this level on, the state machine checks the conditions of commands. Below it, their sender does. */
export const CONDITION_LEVEL = 5
/** From this level on, a list records the conflicts between its clusters. */
export const CONFLICT_LEVEL = 5
/** From this level on, a list can have headings, be sorted, and have its suggestions cleared. */
export const SECTION_LEVEL = 6
/** From this level on, a list's link can be replaced. */
export const REPLACE_LEVEL = 6
/** From this level on, a list stores the push addresses of its members' browsers. */
export const PUSH_LEVEL = 7
/**
 * Level 2 added session expiry. Level 3 added unions, command ids on undos (which unions need), and merged edits. Level
 * 4 added takes and history. Level 5 added recorded conflicts and conditional commands. Level 6 added sections, sorting
 * and clearing suggestions. Level 7 added push addresses.
 */
export const LEVELS = { min: 1, max: 7 } as const
const DAY = 24 * 60 * 60 * 1_000
/**
 * From which level on client sessions expire, how many a list remembers, and the log time after which it forgets an
 * unused one.
 */
export const SESSIONS = { from: 2, count: 10_000, idle: 30 * DAY } as const
export const REPLICA = {
  levels: LEVELS,
  checksumEvery: LIMITS.checksumEvery,
  sessions: SESSIONS,
} as const
