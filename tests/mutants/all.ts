/** Every mutant in the repository: the listed ones, and those that a single test injects. */
import { MODEL_MUTANTS } from '../explore/mutants.ts'
import { DATABASE_MUTANTS } from '../sim/database-mutants.ts'
import { ENCRYPTED_MUTANTS, NO_HINT_FLUSH } from '../sim/encrypted-mutants.ts'
import { MOVES_ALONE } from '../sim/full-stack-sections-mutants.ts'
import { KEEPER_MUTANTS } from '../sim/keeper-mutants.ts'
import { NO_RELAY } from '../sim/mesh-mutants.ts'
import { NAME_MUTANTS } from '../sim/names-mutants.ts'
import { QUORUM_LOSS_MUTANTS } from '../sim/recovery-mutants.ts'
import { REPLACEMENT_MUTANTS } from '../sim/replacement-mutants.ts'
import { RESTORE_MUTANTS } from '../sim/restore-mutants.ts'
import { ROOM_FORMAT_MUTANTS } from '../sim/room-format-mutants.ts'
import { ROOM_MUTANTS } from '../sim/room-mutants.ts'
import { ROOM_OPENING_MUTANTS } from '../sim/room-opening-mutants.ts'
import { ROOM_RECOVERY_MUTANTS } from '../sim/room-recovery-mutants.ts'
import { ROOM_RELOAD_MUTANTS } from '../sim/room-reloads-mutants.ts'
import { ROOM_SCREEN_MUTANTS } from '../sim/room-screen-mutants.ts'
import { ROOM_SPLIT_MUTANTS } from '../sim/room-split-mutants.ts'
import { ROOM_TIMER_MUTANTS } from '../sim/room-timers-mutants.ts'
import { OLDER_AUTOPILOT, ROOM_UPGRADE_MUTANTS } from '../sim/room-upgrade-mutants.ts'
import { SECTION_MUTANTS } from '../sim/sections-mutants.ts'
import { SUBSCRIBER_MUTANTS } from '../sim/subscribers-mutants.ts'
import { NO_TEXT_CONDITIONS, TEXT_MUTANTS } from '../sim/text-mutants.ts'
import { KEPT_ROOMS } from './kept-rooms.ts'
import { MUTANTS } from './list.ts'
import type { Mutant, Patch } from './mutant.ts'

type NamedPatches = Pick<Mutant, 'name' | 'patches'>
/** A row of a `test.each` table. A tuple begins with the mutant's name. */
type Row = NamedPatches | readonly [string, ...unknown[]]

/** The tables by their files in `tests`. */
const TABLES: Readonly<Record<string, readonly Row[]>> = {
  'explore/mutants': MODEL_MUTANTS.map(({ rule, model, patches }) => ({ name: `${rule} (${model})`, patches })),
  'mutants/kept-rooms': KEPT_ROOMS,
  'sim/database-mutants': DATABASE_MUTANTS,
  'sim/encrypted-mutants': [...ENCRYPTED_MUTANTS, ['K19b: a visit does not store its commit index', NO_HINT_FLUSH]],
  'sim/full-stack-sections-mutants': [['a heading moves without its items', MOVES_ALONE]],
  'sim/keeper-mutants': KEEPER_MUTANTS,
  'sim/mesh-mutants': [['relaying is disabled', NO_RELAY]],
  'sim/names-mutants': NAME_MUTANTS,
  'sim/recovery-mutants': QUORUM_LOSS_MUTANTS,
  'sim/replacement-mutants': REPLACEMENT_MUTANTS,
  'sim/restore-mutants': RESTORE_MUTANTS,
  'sim/room-format-mutants': ROOM_FORMAT_MUTANTS,
  'sim/room-mutants': ROOM_MUTANTS,
  'sim/room-opening-mutants': ROOM_OPENING_MUTANTS,
  'sim/room-recovery-mutants': ROOM_RECOVERY_MUTANTS,
  'sim/room-reloads-mutants': ROOM_RELOAD_MUTANTS,
  'sim/room-screen-mutants': ROOM_SCREEN_MUTANTS,
  'sim/room-split-mutants': ROOM_SPLIT_MUTANTS,
  'sim/room-timers-mutants': ROOM_TIMER_MUTANTS,
  'sim/room-upgrade-mutants': [...ROOM_UPGRADE_MUTANTS, ['the autopilot of 1.1.6', OLDER_AUTOPILOT]],
  'sim/sections-mutants': SECTION_MUTANTS,
  'sim/subscribers-mutants': SUBSCRIBER_MUTANTS,
  'sim/text-mutants': [...TEXT_MUTANTS, ['G9e: a union does not require the compared text', NO_TEXT_CONDITIONS]],
}

/** Names are unique. A listed mutant keeps its name, and any other begins with its table's file. */
export const ALL_MUTANTS: readonly NamedPatches[] = [
  ...MUTANTS,
  ...Object.entries(TABLES).flatMap(([file, rows]) =>
    rows.map((row) => ({ name: `${file}: ${'name' in row ? row.name : row[0]}`, patches: patchesIn(row) })),
  ),
]

/** The patches in `value` at any depth, in order. */
export function patchesIn(value: unknown): readonly Patch[] {
  if (typeof value !== 'object' || value === null) return []
  return 'find' in value && 'file' in value ? [value as Patch] : Object.values(value).flatMap(patchesIn)
}
