/**
 * Stores each list's latest Keep or Stop decision in Redis, where servers compare them (K11). Redis may lose data or
 * roll back; each server then writes its own decisions again. docs/formats.md lists the keys.
 */
import { decide, newest, type KeepDecision } from '../../shared/keeper/decision.ts'
import { STOP_TTL } from './virtual-peers.ts'

/** The commands of Redis that are used here. */
export interface DecisionCommands {
  mget(keys: string[]): Promise<readonly (string | null)[]>
  pttl(key: string): Promise<number>
  eval(script: string, keys: number, ...keysAndArguments: (string | number)[]): Promise<unknown>
}

const decisionKey = (room: string): string => `flotilla-decision-${room}`
/**
 * The legacy key exists while the decision is a Stop, because a server of 1.2.0 reads a Stop without it as a Keep.
 * 0.3.0 stored a Stop only here, as ''.
 */
const legacyKey = (room: string): string => `flotilla-forgotten-${room}`
const MISSING = 'missing'
/** The legacy key must outlive the decision. */
const LEGACY_TTL = STOP_TTL + 60_000

/** Compare-and-set: writes both keys, unless either has changed since it was read. */
const REPLACE = `
if (redis.call('get', KEYS[1]) or '${MISSING}') ~= ARGV[1] or (redis.call('get', KEYS[2]) or '${MISSING}') ~= ARGV[2] then return 0 end
redis.call('set', KEYS[1], ARGV[3], 'PX', ${STOP_TTL})
if ARGV[4] == 'stop' then redis.call('set', KEYS[2], ARGV[3], 'PX', ${LEGACY_TTL}) else redis.call('del', KEYS[2]) end
return 1`

export class RedisDecisions {
  readonly #redis: DecisionCommands

  constructor(redis: DecisionCommands) {
    this.#redis = redis
  }

  /**
   * Resolves to each room's newest decision, once Redis has it. `ownDecisionOf` returns this server's decision.
   * Rejects if Redis does not answer, or if another server wrote concurrently.
   */
  async exchange(
    rooms: readonly string[],
    ownDecisionOf: (room: string) => KeepDecision | null,
  ): Promise<readonly (KeepDecision | null)[]> {
    const values = await this.#redis.mget(rooms.flatMap((room) => [decisionKey(room), legacyKey(room)]))
    return Promise.all(
      rooms.map(async (room, k) => {
        const [stored = null, legacy = null] = values.slice(2 * k, 2 * k + 2)
        const winner = newest(ownDecisionOf(room), await this.#interpret(room, parse(stored), legacy))
        if (winner === null || (format(winner) === stored && legacy === (winner.on ? null : stored))) return winner
        const change = [stored ?? MISSING, legacy ?? MISSING, format(winner), winner.on ? 'keep' : 'stop']
        if ((await this.#redis.eval(REPLACE, 2, decisionKey(room), legacyKey(room), ...change)) !== 1) {
          throw new Error('written meanwhile')
        }
        return winner
      }),
    )
  }

  /** Combines the two keys. A Stop of 0.3.0 has no number, so it gets the time at which it was stored. */
  async #interpret(room: string, stored: KeepDecision | null, legacy: string | null): Promise<KeepDecision | null> {
    if (legacy !== '') return newest(stored, parse(legacy))
    const remainingTtl = await this.#redis.pttl(legacyKey(room))
    return decide(false, stored, remainingTtl < 0 ? 0 : Date.now() - (STOP_TTL - remainingTtl))
  }
}

const format = ({ on, at }: KeepDecision): string => `${on ? 'keep' : 'stop'} ${at}`

function parse(value: string | null): KeepDecision | null {
  const [, kind, at] = /^(keep|stop) (\d{1,15})$/.exec(value ?? '') ?? []
  return at === undefined ? null : { on: kind === 'keep', at: Number(at) }
}
