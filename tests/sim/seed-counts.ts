/** How many seeds each kind of simulation runs. `npm test` takes the number of core-only runs from seed-counts.json. */
import { readFileSync } from 'node:fs'

const WORLDS = JSON.parse(readFileSync(new URL('seed-counts.json', import.meta.url), 'utf8')) as {
  readonly quick: number
  readonly all: number
}

/**
 * The other kinds cost more than a core-only run, so they get fewer seeds. Each minimum reaches the coverage that its
 * test asserts.
 */
function countsFor(runs: number) {
  const share = (divisor: number, min = 1): number => Math.max(min, Math.ceil(runs / divisor))
  return {
    bare: runs,
    whole: share(4),
    meshed: share(66, 2),
    parted: share(100, 2),
    kept: share(100, 3),
    counted: share(100, 4),
    recovery: share(40, 3),
    encrypted: share(4, 15),
    keptRooms: share(10, 30),
    roomReloads: share(100, 6),
    roomUpgrades: share(10, 30),
    roomsByName: share(40, 5),
    database: share(10, 24),
    databaseRooms: share(50, 3),
    sections: share(133, 3),
    suspended: share(20, 3),
    subscribers: share(250, 2),
    names: share(80, 2),
    replacement: share(33, 2),
  }
}

/** For `npm test -- --all`. */
export const GATE_COUNTS = countsFor(WORLDS.all)
/** For this run. `WORLDS=n` scales all kinds. */
export const COUNTS = countsFor(Number(process.env['WORLDS'] ?? WORLDS.quick))
