import { expect, test } from 'vitest'
import { planSync, type SyncFacts, type SyncPlan } from '../../client/state/front-plan.ts'

const USUAL: Omit<SyncFacts, 'log'> = { copy: 'stored', hasEditsToSend: false, isThorough: false, mayBeLost: false }
const LOGS = ['same', 'different', 'incomplete', 'not-here', 'no-reply'] as const

/** Null: the case cannot occur. */
// prettier-ignore
const PLANS: readonly [Partial<SyncFacts>, ...(SyncPlan | null)[]][] = [
  //                                          same       different incomplete     not-here       no-reply
  [{},                                        'current', 'update', 'unconfirmed', 'unconfirmed', 'unconfirmed'],
  [{ hasEditsToSend: true },                  'check',   'update', 'check',       'check',       'unconfirmed'],
  [{ copy: 'only-link' },                     'check',   'update', 'check',       'check',       'unconfirmed'],
  [{ copy: 'none' },                          null,      'update', 'check',       'check',       'unconfirmed'],
  [{ isThorough: true },                      'current', 'update', 'check',       'check',       'unconfirmed'],
  [{ mayBeLost: true },                       'current', 'update', 'unconfirmed', 'ask',         'unconfirmed'],
  [{ mayBeLost: true, hasEditsToSend: true }, 'check',   'update', 'check',       'check',       'unconfirmed'],
  [{ mayBeLost: true, copy: 'only-link' },    'check',   'update', 'check',       'check',       'unconfirmed'],
  [{ mayBeLost: true, isThorough: true },     'current', 'update', 'check',       'check',       'unconfirmed'],
]

const CASES = PLANS.flatMap(([facts, ...plans]) => LOGS.map((log, at) => [{ log, ...facts }, plans[at]] as const))

test.each(CASES.filter(([, plan]) => plan !== null))(
  "K19a: the front page's plan for a kept list with %j is %s",
  (facts, plan) => expect(planSync({ ...USUAL, ...facts })).toBe(plan),
)
