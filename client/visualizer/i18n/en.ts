/** The visualizer's English dictionary. The other languages have the same keys, as in `client/i18n`. */
import { ENGLISH } from '../playback/narration-en.ts'
import { inspector, reasons } from './inspector/en.ts'

const ENTRY = {
  noop: 'the leader’s first entry',
  configuration: 'the list of members',
  level: 'the version that all tabs support',
  checksum: 'a checksum',
  command: '',
} as const
const NUMBERS = ['', 'One', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven']
const nodes = (n: number): string => `${NUMBERS[n] ?? n} ${n === 1 ? 'node' : 'nodes'}`

export const en = {
  /** Narration of recordings and scenarios. */
  narration: ENGLISH,

  inspector,
  reasons,

  viewer: {
    back: 'Back',
    play: 'Play',
    stop: 'Stop',
    next: 'Next',
    tools: 'Tools',
    shownAs: 'View',
    picture: 'Diagram',
    text: 'Text',
    now: 'Now',
    clock: 'Clock',
    fullSpeed: 'full speed',
    moment: 'Playback position',
    viewer: 'Viewer',
    mesh: 'Network',
    logs: 'Logs',
    timeline: 'Timeline',
    sentences: 'Events',
  },

  /** The live view of a list's real tabs. */
  real: {
    cluster: 'Cluster',
    close: 'Close cluster',
    election: 'Last election',
    beside: 'Show beside list',
    save: 'Save recording',
    saved: 'Cluster recording',
    adopted: (host: string) => `Closed; ${host} runs its node`,
    earlier: 'Edits made before you opened this panel have no timestamp.',
    practiceOnly: 'The tools work only in practice, so they cannot disrupt a real list.',
    practice: 'Open practice',
    practiceList: 'Create a practice list',
    nameOfPractice: 'Practice',
    practiceListHelp:
      'This is a practice list: open it in several tabs, and the tools will act on them. To crash a tab, close it.',
  },

  roles: {
    follower: 'Follower',
    candidate: 'Candidate',
    leader: 'Leader',
    learner: 'Learner',
    gone: 'Gone',
    paused: 'Paused',
    unknown: 'Unknown',
  },
  /** Node status details, shown after the role. */
  status: {
    after: (role: string, more: string) => `${role}, ${more}`,
    preVote: (term: number) => `term ${term} pre-vote`,
    term: (term: number) => `term ${term}`,
    noVote: 'no vote',
    votedFor: (name: string) => `voted for ${name}`,
    left: (ms: number) => `${ms} ms left`,
  },
  outline: {
    leads: (name: string, term: number) => `${name} leads in term ${term}.`,
    campaigns: (name: string, term: number, votes: number, voters: number) =>
      `${name} is a candidate in term ${term} and has ${votes} of ${voters} votes.`,
    noLeader: 'There is no leader.',
    nobody: 'There are no nodes yet.',
    count: (n: number) => `${nodes(n)}.`,
    followers: (n: number, term: number) =>
      `${nodes(n)} ${n === 1 ? 'is a follower' : 'are followers'} in term ${term}.`,
  },

  edits: {
    committed: '✓ committed',
    waits: 'no answer yet',
    /** The description of a log cell. `text`: what was typed, if anything. */
    entry: (
      index: number,
      term: number,
      kind: keyof typeof ENTRY,
      text: string,
      stored: number,
      of: number,
      isCommitted: boolean,
    ) => {
      const what = text === '' ? ENTRY[kind] : `“${text}”`
      return `Entry ${index}, term ${term}${what === '' ? '' : `: ${what}`}. In ${stored} of ${of} logs, ${isCommitted ? 'committed' : 'not committed here yet'}`
    },
    side: (there: number, of: number, can: boolean) => `${there} of ${of} ${can ? 'can commit' : 'cannot'}`,
  },

  table: {
    name: 'Name',
    role: 'Role',
    term: 'Term',
    log: 'Log',
    commit: 'Commit',
    cut: 'partition',
    /** Legend for the log cells. */
    entry: 'entry, with its term',
    open: 'not committed',
    committed: 'committed up to here',
    early: 'Earlier entries',
  },

  tools: {
    toolbar: 'Practice tools',
    hint: 'Select boats, then a tool',
    partition: 'Partition',
    cut: 'Cut a link',
    pause: 'Pause',
    resume: 'Resume',
    slow: 'Slow down',
    normalSpeed: 'Normal speed',
    crash: 'Crash',
    restart: 'Restart',
    leave: 'Leave',
    add: 'Add an item',
    dropMessages: 'Drop messages',
    stopDropping: 'Stop dropping',
    repairAll: 'Repair all',
  },

  legend: {
    preVoteRequest: 'pre-vote request',
    yes: 'yes',
    no: 'no',
    voteRequest: 'vote request',
    granted: 'granted',
    denied: 'denied',
    heartbeat: 'heartbeat',
    entries: 'entries',
    response: 'response',
    edit: 'edit',
    other: 'other message',
    lost: 'lost',
  },

  /** Timeline labels for user actions. */
  marks: {
    cut: 'cut',
    mend: 'repaired',
    pause: 'paused',
    crash: 'crashed',
    leave: 'left',
    open: 'restarted',
    slow: 'slow',
    lose: 'drops',
  },

  guide: {
    practice: 'Practice',
    soon: 'Five tabs are opening…',
    close: 'Close practice',
    scenario: 'Scenario',
    scenarios: 'Scenarios',
    others: (title: string) => `${title}: other scenarios`,
    ownTabs: 'Now try real tabs: open one list in five tabs, press the boats above it, and close the leader’s tab.',
    fullSpeed: 'Full speed',
    rules: 'Rules:',
    paper: 'Raft paper',
    ours: 'Real tabs',
    aboutPaper: 'A node whose timer expires requests votes immediately.',
    aboutOurs: 'A node first asks whether it could win, and waits less if it learns that the leader is gone.',
  },

  files: {
    save: 'Save recording',
    open: 'Open recording…',
    saved: 'Practice recording',
    recording: 'Recording',
    back: 'Back to practice',
    about: (nodes: number, time: string) =>
      `A recording of ${nodes} nodes, ${time} long. Step through it, or drag the timeline.`,
  },
}

export type VisualizerTexts = typeof en
