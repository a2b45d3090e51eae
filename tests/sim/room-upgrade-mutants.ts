/** The mutants that the upgrade simulation must kill, each with the invariant that it violates. */
import { inFile, type Patch } from '../mutants/mutant.ts'

const driver = inFile('autopilotDriver')

const IGNORES_VERSIONS = inFile('autopilot')('cluster.raisesLevelAtOnce === true', 'false', 'isNewer')
const RETRIES_LATE = driver('|| successors.length > 0', '', 'advise')
const SHUNS_LATE_PAGES = driver('!isSuccessor(tab)', '!isSuccessor(tab) || tab.late', 'preferNewestBuild')
const HANDS_BACK = driver('offeredLevel(context, node.id)', '0', 'preferNewestBuild')

/** Together, these give the autopilot of releases up to 1.1.6. */
export const OLDER_AUTOPILOT: readonly Patch[] = [IGNORES_VERSIONS, RETRIES_LATE, SHUNS_LATE_PAGES, HANDS_BACK]

export const ROOM_UPGRADE_MUTANTS: readonly [string, Patch, RegExp][] = [
  ['a newer page gets no vote from an older one', IGNORES_VERSIONS, /within seconds/],
  ['a recent transfer delays the one to a newer page', RETRIES_LATE, /within seconds/],
  ['a slow newer page does not get the lead', SHUNS_LATE_PAGES, /within seconds/],
  [
    '`waiting` is null while the room is not upgraded',
    { file: 'library/room/waiting.ts', find: '&& !facts.awaitsUpgrade', replace: '' },
    /has a reason/,
  ],
]
