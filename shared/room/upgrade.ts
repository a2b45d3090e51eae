/** The upgrade of one replicated value to this app version (O4). */
import { LIMITS } from '../limits.ts'
import { pack } from '../wire/msgpack.ts'
import type { CommandRunner, Rules } from './command-runner.ts'
import { TOO_DEEP } from './draft.ts'
import { refusalOf } from './errors.ts'
import { valueAfter, type RoomValue } from './patch-machine.ts'
import { compare, fits, type Patch } from './patch.ts'
import { checkGrowth } from './state-size.ts'

export interface UpgradeChange {
  /** The value after the patch. */
  readonly value: RoomValue
  readonly patch: Patch
  /** The packed patch. */
  readonly bytes: Uint8Array
}

const EMPTY_PATCH = pack([])

export const noUpgrade = (value: RoomValue): UpgradeChange => ({ value, patch: [], bytes: EMPTY_PATCH })

/**
 * Computes each result once. A large upgrade takes longer than an election timeout, so without the cache every leader
 * would be deposed before it had logged the upgrade.
 */
export class Upgrade {
  readonly of: RoomValue
  readonly source: Rules['upgrade']
  readonly limit: Rules['upgradeLimit']
  /** The upgraded state, or the old one if the app's `upgrade` threw or exceeded `limit`. */
  readonly state: unknown
  readonly #version: number
  readonly #report: Rules['report']
  #change: UpgradeChange | Error | undefined

  constructor(of: RoomValue, runner: CommandRunner, { version, upgrade, upgradeLimit, report }: Rules) {
    this.source = upgrade
    this.limit = upgradeLimit
    this.of = of
    this.#version = version
    this.#report = report
    try {
      const state = runner.upgraded(of)
      if (upgradeLimit !== undefined) checkGrowth(of[0], state, upgradeLimit)
      this.state = state
    } catch (error) {
      this.state = of[0]
      this.#change = this.#failure(refusalOf(error)[1])
      report?.(this.#change.message, error)
    }
  }

  /** Throws if the upgrade cannot be logged. */
  get change(): UpgradeChange {
    const { outcome } = this
    if (outcome instanceof Error) throw outcome
    return outcome
  }

  get outcome(): UpgradeChange | Error {
    if (this.#change !== undefined) return this.#change
    this.#change = this.#compute()
    if (this.#change instanceof Error) this.#report?.(this.#change.message)
    return this.#change
  }

  #compute(): UpgradeChange | Error {
    const { of, state } = this
    const changes = compare(of, [state, of[1], this.#version, of[3]])
    if (!changes.every(fits)) return this.#failure(`The state ${TOO_DEEP}`)
    // Each change repeats its path, so a patch can be larger than the whole state.
    const replacement: Patch = [
      [[0], state],
      [[2], this.#version],
    ]
    for (const patch of [changes, replacement]) {
      const bytes = pack(patch)
      if (bytes.length <= LIMITS.roomUpgradeBytes) return { value: valueAfter(of, patch, 2), patch, bytes }
    }
    return this.#failure(`The state exceeds ${LIMITS.roomUpgradeBytes / 2 ** 20} MB.`)
  }

  #failure(why: string): Error {
    return new Error(`\`upgrade\` from version ${this.of[2]} to ${this.#version} failed: ${why}`)
  }
}
