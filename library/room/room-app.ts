/** The app's code in one member of a room. A further call of `openRoom` extends or replaces it (O17). */
import type { ReplicaSettings } from '../../shared/host/hosted-replica.ts'
import { REPLICA } from '../../shared/limits.ts'
import { replicationOf, type Rules } from '../../shared/room/room-replica.ts'
import type { AnswerListener } from './changed-answer.ts'
import { errorLogger } from './error-logger.ts'
import type { UntypedRoomOptions } from './options.ts'
import { OtherAppDetector } from './other-app.ts'

export class RoomApp {
  /** Changed in place, because replicas and the keeper hold on to it. */
  readonly rules: Rules & AnswerListener
  readonly otherApps = new OtherAppDetector()

  constructor(options: UntypedRoomOptions, own: Pick<Rules, 'wall' | 'clock' | 'people'>) {
    this.rules = { ...rulesOf(options), ...own, report: errorLogger() }
    this.otherApps.adopt(this.rules.version, options.commands)
  }

  /**
   * The record of what timers and `onPeople` have done needs room format 2. Saying so at once lets such a tab take over
   * from an older build.
   */
  get replication(): ReplicaSettings {
    const { version, timers, onPeople } = this.rules
    return replicationOf(version, REPLICA, onPeople || Object.keys(timers ?? {}).length > 0 ? 2 : 1)
  }

  /** Only while no node runs, because a node's levels follow from the app's version. */
  replace(options: UntypedRoomOptions): void {
    Object.assign(this.rules, rulesOf(options))
    this.otherApps.adopt(this.rules.version, options.commands)
  }

  /** For options of the same version. Unless their code has been replaced, earlier callers still need what they gave. */
  extend(options: UntypedRoomOptions, isHotUpdate: boolean): void {
    const [{ rules }, next] = [this, rulesOf(options)]
    const merged = {
      commands: { ...rules.commands, ...next.commands },
      timers: { ...rules.timers, ...next.timers },
      onPeople: next.onPeople ?? rules.onPeople,
      upgrade: next.upgrade ?? rules.upgrade,
      onChangedAnswer: next.onChangedAnswer ?? rules.onChangedAnswer,
      onLostChanges: next.onLostChanges ?? rules.onLostChanges,
    }
    if (this.otherApps.adopt(next.version, next.commands)) Object.assign(rules, next, isHotUpdate ? {} : merged)
    else Object.assign(rules, { commands: { ...next.commands, ...rules.commands } })
  }
}

/** The options that a hot reload replaces. */
function rulesOf(options: UntypedRoomOptions): Omit<Rules, 'wall'> & AnswerListener {
  const { version = 1, commands, upgrade, timers, onPeople, onChangedAnswer, onLostChanges } = options
  return { version, commands, upgrade, timers: timers as Rules['timers'], onPeople, onChangedAnswer, onLostChanges }
}
