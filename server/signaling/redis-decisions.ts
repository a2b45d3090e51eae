/**
 * The newest Keep or Stop of each list in Redis, where servers compare them (K11). Redis may lose them or go back in time: each server
 * writes its own again. The keys are in docs/formats.md.
 */
import { decide, newest, type KeepDecision } from '../../shared/keeper/decision.ts'
import { STOP_LASTS } from './virtual-peers.ts'

/** The commands of Redis that are used here. */
export interface DecisionCommands {
  mget(keys: string[]): Promise<readonly (string | null)[]>
  pttl(key: string): Promise<number>
  eval(script: string, keys: number, ...keysAndArguments: (string | number)[]): Promise<unknown>
}

const decisionKey = (room: string): string => `flotilla-decision-${room}`
/** Servers that do not number their decisions know only this key. They set it to '' at Stop, delete it at Keep, and obey any value. */
const noteKey = (room: string): string => `flotilla-forgotten-${room}`
const MISSING = 'missing'
/** The note outlasts the decision, because a Stop without its note reads as a Keep by an older server. */
const NOTE_LASTS = STOP_LASTS + 60_000

/** Writes both keys, unless one of them has changed since it was read. */
const REPLACE = `
if (redis.call('get', KEYS[1]) or '${MISSING}') ~= ARGV[1] or (redis.call('get', KEYS[2]) or '${MISSING}') ~= ARGV[2] then return 0 end
redis.call('set', KEYS[1], ARGV[3], 'PX', ${STOP_LASTS})
if ARGV[4] == 'stop' then redis.call('set', KEYS[2], ARGV[3], 'PX', ${NOTE_LASTS}) else redis.call('del', KEYS[2]) end
return 1`

export class RedisDecisions {
  readonly #redis: DecisionCommands

  constructor(redis: DecisionCommands) {
    this.#redis = redis
  }

  /**
   * Resolves to the newest decision of each room, once Redis has it. `own` gives this server's. Rejects if Redis does not answer, or if
   * another server wrote at the same moment.
   */
  async exchange(rooms: readonly string[], own: (room: string) => KeepDecision | null): Promise<readonly (KeepDecision | null)[]> {
    const values = await this.#redis.mget(rooms.flatMap((room) => [decisionKey(room), noteKey(room)]))
    return Promise.all(
      rooms.map(async (room, k) => {
        const [stored = null, note = null] = values.slice(2 * k, 2 * k + 2)
        const winner = newest(own(room), await this.#interpret(room, parse(stored), note))
        if (winner === null || (format(winner) === stored && note === (winner.on ? null : stored))) return winner
        const change = [stored ?? MISSING, note ?? MISSING, format(winner), winner.on ? 'keep' : 'stop']
        if ((await this.#redis.eval(REPLACE, 2, decisionKey(room), noteKey(room), ...change)) !== 1) throw new Error('written meanwhile')
        return winner
      }),
    )
  }

  /** Both keys are written together here. If they disagree, somebody has pressed a button on an older server since. */
  async #interpret(room: string, stored: KeepDecision | null, note: string | null): Promise<KeepDecision | null> {
    if (note === null) return stored?.on === false ? decide(true, stored, 0) : stored
    if (note !== '') return newest(stored, parse(note))
    const left = await this.#redis.pttl(noteKey(room))
    return decide(false, stored, left < 0 ? 0 : Date.now() - (STOP_LASTS - left))
  }
}

const format = ({ on, at }: KeepDecision): string => `${on ? 'keep' : 'stop'} ${at}`

function parse(value: string | null): KeepDecision | null {
  const [, kind, at] = /^(keep|stop) (\d{1,15})$/.exec(value ?? '') ?? []
  return at === undefined ? null : { on: kind === 'keep', at: Number(at) }
}
