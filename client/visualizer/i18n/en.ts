/** The visualizer's English dictionary. The other languages have the same keys, as in `client/i18n`. */
import { ENGLISH } from '../playback/narration-en.ts'

const ENTRY = {
  noop: 'the first entry of its leader',
  configuration: 'the list of members',
  level: 'the version that all tabs understand',
  checksum: 'a checksum',
  command: '',
} as const
const NUMBERS = ['', 'One', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven']
const nodes = (n: number): string => `${NUMBERS[n] ?? n} ${n === 1 ? 'node' : 'nodes'}`

export const en = {
  /** Narration of recordings and scenarios. */
  says: ENGLISH,

  viewer: {
    back: 'Back',
    play: 'Play',
    stop: 'Stop',
    next: 'Next',
    tools: 'Tools',
    shownAs: 'Shown as',
    picture: 'Picture',
    words: 'Words',
    now: 'Now',
    clock: 'Clock',
    fullSpeed: 'full speed',
    moment: 'Moment',
    viewer: 'Viewer',
    mesh: 'Mesh',
    logs: 'Logs',
    timeline: 'Timeline',
    sentences: 'Sentences',
  },

  /** The live view of a list's real tabs. */
  real: {
    cluster: 'Cluster',
    close: 'Close cluster',
    election: 'Last election',
    beside: 'Beside the list',
    thisTab: 'this tab',
    /** Short form of `thisTab`, for a node's label. */
    you: 'you',
    save: 'Save recording',
    saved: 'Recording of a cluster',
    earlier: 'Edits from before you opened this are here without their time.',
    notHere: 'Tools work in practice, so that nobody’s real list is cut.',
    practice: 'Open practice',
    practiceList: 'Begin a practice list',
    nameOfPractice: 'Practice',
    obeyed: 'This is a practice list: open it in several tabs, and what you do here happens to them. To crash a tab, close it.',
  },

  roles: { follower: 'Follower', candidate: 'Candidate', leader: 'Leader', learner: 'Learner', gone: 'Gone', paused: 'Paused' },
  /** Node status details, shown after the role. */
  standing: {
    after: (role: string, more: string) => `${role}, ${more}`,
    asks: (term: number) => `asks about term ${term}`,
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
    nobody: 'Nobody is there yet.',
    count: (n: number) => `${nodes(n)}.`,
    followers: (n: number, term: number) => `${nodes(n)} ${n === 1 ? 'is a follower' : 'are followers'} in term ${term}.`,
  },

  edits: {
    committed: '✓ committed',
    waits: 'no answer yet',
    /** The description of a log cell. `text`: what was typed, if anything. */
    entry: (index: number, term: number, kind: keyof typeof ENTRY, text: string, stored: number, of: number, isCommitted: boolean) => {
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
    cut: 'cut',
    /** Legend for the log cells. */
    entry: 'entry, with its term',
    open: 'not committed',
    committed: 'committed up to here',
    early: 'Earlier entries',
  },

  tools: {
    toolbar: 'Lab tools',
    hint: 'Press boats, then a tool',
    partition: 'Partition',
    cut: 'Cut a link',
    pause: 'Pause',
    resume: 'Resume',
    slow: 'Slow',
    quick: 'Not slow',
    crash: 'Crash',
    open: 'Start again',
    leave: 'Leave',
    add: 'Add an item',
    lose: 'Lose some',
    loseNone: 'Lose none',
    mend: 'Mend everything',
  },

  legend: {
    couldWin: 'asks whether it could win',
    yes: 'yes',
    no: 'no',
    asks: 'asks for a vote',
    gives: 'gives it',
    refuses: 'refuses it',
    beat: 'heartbeat',
    entries: 'entries',
    answer: 'answer',
    edit: 'edit',
    other: 'other message',
  },

  /** Timeline labels for user actions. */
  marks: { cut: 'cut', mend: 'mended', pause: 'paused', crash: 'crash', leave: 'left', open: 'started', slow: 'slow', lose: 'losses' },

  guide: {
    practice: 'Practice',
    soon: 'Five tabs are opening…',
    close: 'Close practice',
    scenario: 'Scenario',
    scenarios: 'Scenarios',
    others: (title: string) => `${title}: other scenarios`,
    ownTabs: 'Now with tabs of your own: open one list in five of them, press the boats above it, and close the leader’s tab.',
    fullSpeed: 'Full speed',
    rules: 'Rules:',
    paper: 'of the Raft paper',
    ours: 'of real tabs',
    aboutPaper: 'A node whose timer expires asks for votes at once.',
    aboutOurs: 'A node first asks whether it could win, and waits for less when it is told that the leader is gone.',
  },

  files: {
    save: 'Save recording',
    open: 'Open recording…',
    saved: 'Practice recording',
    recording: 'Recording',
    back: 'Back to practice',
    about: (nodes: number, time: string) => `A recording of ${nodes} nodes, ${time} long. Step through it, or drag the timeline.`,
  },
}

export type VisualizerTexts = typeof en
