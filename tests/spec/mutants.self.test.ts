/** Checks that the specification checker names the expected guard for each mutant of the core. */
import { describe, expect, test } from 'vitest'
import { scheduleOf } from '../sim/harness/run.ts'
import { mutantNamed, inject } from '../mutants/inject.ts'
import { checkSimulation } from './sample.ts'

const SEEDS = 40

const UNCONFIRMED_READ = 'ConfirmRead: a majority of the voters in force vouches for it, itself only if it votes'

/** The guards that may fail for each mutant. Which one fails first depends on the simulation run. */
const EXPECTED_GUARDS: Readonly<Record<string, readonly string[]>> = {
  'a vote is answered before it is saved': ['Send: a vote leaves once it is durable'],
  'entries are acknowledged before they are saved': ['Send: an ack leaves once all that it vouches for is durable'],
  'two votes in a term': [
    'GrantVote: one vote a term: none was given, or to the same candidate',
    'GrantPreVote: in the current term its vote is not given to another',
  ],
  // The simulator's invariants kill this mutant only if it causes harm, which takes many seeds.
  'an entry of an older term is committed by counting (5.4.2)': [
    'AdvanceCommitIndex: the entry is of its own term (5.4.2)',
  ],
  'entries that the message does not cover are committed': [
    'Reply: an answer tells the commit index of its sender',
    'Conform: commitIndex goes as far as a message verified, or a majority has it',
  ],
  'every AppendEntries cuts the log off behind it': ['Conform: the log is what the actions make it'],
  'a leader counts itself for entries that it has not saved': [
    'AdvanceCommitIndex: a majority of the voters in force has it, itself only what is durable',
  ],
  'a leader answers reads without asking whether it leads': [UNCONFIRMED_READ],
  // The simulator's invariants kill this mutant only if the leader was replaced without knowing it.
  'an answer to a message from before the read confirms it': [UNCONFIRMED_READ],
  'a leader answers reads before it committed an entry of its term': [
    'ConfirmRead: it committed an entry of its own term before',
  ],
  'a follower answers reads from its own commit index': ['ConfirmRead: it leads'],
  'follower commit: the leader reports entries that it has not saved': [
    'AppendEntries: leaderDurable is durable on the leader',
  ],
  'follower commit: the follower counts entries that it has not saved': ['CommitAsFollower: the entry is durable here'],
}

describe('the specification checker on mutants', () => {
  test.each(Object.entries(EXPECTED_GUARDS))(
    'the checker names the expected guard for the mutant: %s',
    async (name, expected) => {
      const { runSeed } = await inject(mutantNamed(name))
      let found: string | null = null
      for (let seed = 1; seed <= SEEDS && found === null; seed++) {
        // Skip cloned profiles, which violate the specification whatever the core does.
        const faults = scheduleOf(seed).faults.filter(({ kind }) => kind !== 'copy')
        const { deviation } = (await checkSimulation(runSeed, { seed, faults })).check
        if (deviation !== null) found = `${deviation.action}: ${deviation.guard}`
      }
      expect(expected).toContain(found)
    },
  )
})
