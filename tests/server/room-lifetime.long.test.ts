import { expect, test } from 'vitest'
import { warnings } from '../room/node-server.ts'
import { hasPostgres } from '../support/postgres.ts'
import { runLifetime } from './room-lifetime.ts'
import { DATABASE, FOLDER } from './stores.ts'

const SEEDS = Array.from({ length: Number(process.env['LIFETIMES'] ?? 2) }, (_, k) => k + 1)

test.each(SEEDS)(
  'K53a, K58b: with members away for over a year, no deleted room returns and no other is lost (seed %i)',
  async (seed) => {
    warnings()
    const events = await runLifetime(seed, hasPostgres ? [FOLDER, DATABASE] : [FOLDER])
    expect([...events]).toContainEqual(expect.stringContaining('a copy of a deleted room returns'))
  },
  240_000,
)
